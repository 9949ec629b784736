// The script of a SCORM package. It embeds the lesson, and keeps the student's progress and score in the LMS.

/**
 * @typedef {object} Lms The SCORM 1.2 runtime API.
 * @property {(empty: '') => string} LMSInitialize
 * @property {(name: string) => string} LMSGetValue
 * @property {(name: string, value: string) => string} LMSSetValue
 * @property {(empty: '') => string} LMSCommit
 * @property {(empty: '') => string} LMSFinish
 */

/**
 * @typedef {object} Item A question, a goal or a practice problem.
 * @property {string} id
 * @property {boolean | null} right It is null until the student has finished the item.
 * @property {number | null} [chosen]
 * @property {number[]} [right_answers] Only a multiple-choice question has these.
 * @property {boolean} [solution_shown]
 */

/**
 * @typedef {{type: 'progress', state: string, completed: boolean, right: number, questions: number, items?: Item[]}
 *   | {type: 'answer', step: number, right: boolean}
 *   | {type: 'goal', id: number | string}} LessonMessage
 */

/**
 * Finds the API in a window or in one of its ancestors.
 * @param {(Window & {API?: Lms}) | null} start
 * @returns {Lms | undefined}
 */
function findLms(start) {
  if (!start) return undefined;
  try {
    if (start.API) return start.API;
  } catch {
    // This window belongs to another origin, but one of its ancestors may not.
  }
  return start.parent === start ? undefined : findLms(start.parent);
}

const lms = findLms(window) ?? findLms(window.opener) ?? findLms(window.top?.opener);
lms?.LMSInitialize('');

/** @param {string} name */
const read = (name) => String(lms?.LMSGetValue(`cmi.${name}`) ?? '');

// Previewing the package (`browse`) and reviewing an earlier attempt change nothing.
const isRecorded = lms !== undefined && !['browse', 'review'].includes(read('core.lesson_mode'));
const wasCompleted = ['completed', 'passed', 'failed'].includes(read('core.lesson_status'));

/**
 * Shows one of the page's sentences above the lesson.
 * @param {'saved' | 'kept' | 'failed' | 'unrecorded' | ''} name
 * @param {number} [score]
 */
function notify(name, score) {
  const notice = /** @type {HTMLElement} */ (document.getElementById('notice'));
  notice.className = name;
  notice.textContent = (notice.dataset[name] ?? '').replace('__SCORE__', String(score));
}

// The time during which the page was visible in this sitting (ms), and the time at which that was last updated.
let visibleMs = 0;
let countedUntil = performance.now();
let wasVisible = !document.hidden;

/** Returns the time spent in this sitting, as HH:MM:SS. */
function sessionTime() {
  const now = performance.now();
  if (wasVisible) visibleMs += now - countedUntil;
  [countedUntil, wasVisible] = [now, !document.hidden];
  const seconds = Math.round(visibleMs / 1000);
  return [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
}

/**
 * Sets values, and returns whether the LMS has accepted them all.
 * @param {Record<string, string | number>} values
 */
function set(values) {
  const results = Object.entries(values).map(([name, value]) => isRecorded && lms?.LMSSetValue(`cmi.${name}`, String(value)));
  return results.every((result) => String(result) === 'true');
}

/**
 * Sets values and commits them. Returns whether the LMS has saved them, and tells the student if it has not.
 * @param {Record<string, string | number>} values
 */
function commit(values) {
  if (!isRecorded) return false;
  set({ 'core.session_time': sessionTime() });
  const isAccepted = set(values);
  const isSaved = String(lms?.LMSCommit('')) === 'true' && isAccepted;
  notify(isSaved ? '' : 'failed');
  return isSaved;
}

/**
 * Reports each item as an interaction. An item always has the same index, so that a later sitting adds no second copy,
 * and a report has the same columns for every student. Interactions are optional in SCORM 1.2, so an LMS may refuse them.
 * @param {Item[]} items
 */
function setInteractions(items) {
  /** @param {number} number */
  const letter = (number) => String.fromCharCode('a'.charCodeAt(0) + number - 1);
  items.forEach(({ id, right, chosen, right_answers: rightAnswers, solution_shown: isShown }, index) => {
    const name = `interactions.${index}`;
    const result = right === null ? 'neutral' : right ? 'correct' : 'wrong';
    set({ [`${name}.id`]: id, [`${name}.type`]: rightAnswers ? 'choice' : 'fill-in', [`${name}.result`]: result });
    rightAnswers?.forEach((answer, position) => set({ [`${name}.correct_responses.${position}.pattern`]: letter(answer) }));
    if (chosen) set({ [`${name}.student_response`]: letter(chosen) });
    else if (isShown || right !== null) set({ [`${name}.student_response`]: isShown ? 'solution shown' : 'own answer' });
  });
}

/**
 * Reports completion. The score is the percentage of questions whose first answer was right, but a score that
 * the LMS has already recorded is never lowered.
 * @param {number} right
 * @param {number} questions
 */
function complete(right, questions) {
  const score = questions > 0 ? Math.round((100 * right) / questions) : 100;
  const recorded = Number.parseFloat(read('core.score.raw'));
  if (wasCompleted && recorded >= score) {
    if (commit({})) notify(recorded > score ? 'kept' : 'saved', recorded);
  } else if (commit({ 'core.score.min': 0, 'core.score.max': 100, 'core.score.raw': score, 'core.lesson_status': 'completed' })) {
    notify('saved', score);
  }
}

// The lesson ignores a state that it cannot read. This check only keeps other content's data out of the URL.
let state = /^[\w.-]{1,4096}$/.exec(read('suspend_data'))?.[0] ?? '';
let reportsProgress = false;
/** @type {Map<number, boolean>} */
const firstAnswers = new Map();

/** @param {MessageEvent<LessonMessage>} event */
function onLessonMessage({ data }) {
  if (data.type === 'progress') {
    reportsProgress = true;
    state = data.state;
    setInteractions(data.items ?? []);
    commit({ suspend_data: state });
    if (data.completed) complete(data.right, data.questions);
  } else if (data.type === 'answer' && !firstAnswers.has(data.step)) {
    firstAnswers.set(data.step, data.right);
  } else if (data.type === 'goal' && data.id === 'lesson' && !reportsProgress) {
    // An older version of the web app sends no `progress` messages, so only this sitting counts.
    complete([...firstAnswers.values()].filter(Boolean).length, Number(document.body.dataset.questions));
  }
}

/** Opens the lesson in a new frame, with the latest state. */
function openLesson() {
  const initialState = state;
  const frame = document.createElement('iframe');
  frame.title = document.title;
  frame.allow = 'clipboard-write';
  frame.setAttribute('sandbox', 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox');
  // Without an LMS, as in a preview from disk, the lesson keeps its progress in the browser, like any embed.
  frame.src = `${document.body.dataset.lesson}${lms ? `&progress=${state}` : ''}`;
  window.onmessage = ({ source, data, ports }) => {
    if (source !== frame.contentWindow || data?.ns !== 'netsplit/1') return;
    // If the frame alone has been reloaded, its URL has an outdated state.
    if (state === initialState) ports[0].onmessage = onLessonMessage;
    else openLesson();
  };
  document.querySelector('iframe')?.remove();
  document.body.append(frame);
}

// "suspend" asks the LMS to keep `suspend_data`. It is set now, because the browser may close without notice.
commit({ 'core.exit': 'suspend', ...(wasCompleted ? {} : { 'core.lesson_status': 'incomplete' }) });
const earlierScore = Number.parseFloat(read('core.score.raw'));
if (!isRecorded) notify('unrecorded');
else if (wasCompleted && earlierScore >= 0) notify('kept', earlierScore);
openLesson();
document.addEventListener('visibilitychange', sessionTime);
addEventListener('pagehide', () => {
  set({ 'core.session_time': sessionTime() });
  lms?.LMSFinish('');
}, { once: true });
