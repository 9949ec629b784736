// Builds a link to a scenario document.

import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';

/** Returns the URL fragment that opens `scenario`. */
export function linkTo(scenario) {
  const compressed = deflateRawSync(JSON.stringify(scenario));
  return `#s=1.${compressed.toString('base64url')}.${crc32(compressed).toString(16).padStart(8, '0')}`;
}

/**
 * Returns the scenario document in a link.
 * @param {string} link
 */
export const documentOf = (link) => JSON.parse(inflateRawSync(Buffer.from(link.split('#s=')[1].split('.')[1], 'base64url')).toString());
