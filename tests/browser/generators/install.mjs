// Installs the site generators that this folder pins, into the target directory.

import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const isWindows = process.platform === 'win32';

/** The folder with the packages. Sites are built below it, where Docusaurus finds its modules. */
export const WORK_FOLDER = resolve(here, '../../..', process.env.CARGO_TARGET_DIR ?? 'target', 'site-generators');

/**
 * Runs a program, and throws an error with its output if it fails.
 * @param {string} folder
 * @param {string[]} command
 */
export function run(folder, [program, ...args]) {
  execFileSync(program, args, { cwd: folder, stdio: 'pipe', encoding: 'utf8', shell: program.endsWith('.cmd') });
}

/**
 * Runs `commands`, unless they have already succeeded with the current lock file.
 * @param {string[]} files the lock file, and the other files that the commands read
 * @param {string[][]} commands
 */
function install(files, commands) {
  const lock = readFileSync(join(here, files[0]), 'utf8');
  const installedLock = join(WORK_FOLDER, `${files[0]}.installed`);
  if (existsSync(installedLock) && readFileSync(installedLock, 'utf8') === lock) return;
  mkdirSync(WORK_FOLDER, { recursive: true });
  for (const file of files) copyFileSync(join(here, file), join(WORK_FOLDER, file));
  for (const command of commands) run(WORK_FOLDER, command);
  writeFileSync(installedLock, lock);
}

/** Returns the path of a file in the npm packages. */
export function npmFile(/** @type {string} */ path) {
  install(['package-lock.json', 'package.json'], [[isWindows ? 'npm.cmd' : 'npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund']]);
  return join(WORK_FOLDER, 'node_modules', path);
}

/** Returns the path of a Python interpreter that has the packages in requirements.txt. */
export function python() {
  const path = join(WORK_FOLDER, 'python', isWindows ? 'Scripts' : 'bin', 'python');
  install(['requirements.txt'], [['python3', '-m', 'venv', '--clear', 'python'], [path, '-m', 'pip', 'install', '-r', 'requirements.txt']]);
  return path;
}
