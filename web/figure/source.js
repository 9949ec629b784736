// Finds the text of a `<netsplit-figure>`.

/**
 * Returns the element's `source` property or attribute, the file in its `src`, the story in its `story`, or else its content.
 * @param {HTMLElement & { source?: string }} figure
 */
export async function figureSource(figure) {
  if (figure.source !== undefined) return figure.source;
  const [source, src, story] = ['source', 'src', 'story'].map((name) => figure.getAttribute(name));
  if (source !== null) return source;
  if (src) {
    const url = new URL(src, document.baseURI);
    const response = await fetch(url).catch((error) => { throw new Error(`${url}: ${error.message}`); });
    if (!response.ok) throw new Error(`${response.status} for ${url}`);
    return response.text();
  }
  if (story) return `story: ${JSON.stringify(story)}`;
  // The parser may not have reached the content yet.
  if (document.readyState === 'loading') await new Promise((resolve) => { document.addEventListener('DOMContentLoaded', resolve); });
  const nodes = [...figure.childNodes].filter((node) => node instanceof Text || (node instanceof Element && !node.slot));
  return nodes.map((node) => node.textContent).join('').replace(/^\s*\n/, '');
}
