// Builds a link to a scenario document.

import { crc32, deflateRawSync } from 'node:zlib';

/** Returns the URL fragment that opens `scenario`. */
export function linkTo(scenario) {
  const compressed = deflateRawSync(JSON.stringify(scenario));
  return `#s=1.${compressed.toString('base64url')}.${crc32(compressed).toString(16).padStart(8, '0')}`;
}
