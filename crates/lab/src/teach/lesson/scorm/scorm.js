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
 * @typedef {{type: 'progress', state: string, completed: boolean, right: number, questions: number}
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

const isReview = read('core.lesson_mode') === 'review';
const wasCompleted = ['completed', 'passed', 'failed'].includes(read('core.lesson_status'));

/**
 * Sets values and commits them. Reviewing an earlier attempt changes nothing.
 * @param {Record<string, string | number>} values
 */
function commit(values) {
  if (isReview) return;
  for (const [name, value] of Object.entries(values)) lms?.LMSSetValue(`cmi.${name}`, String(value));
  lms?.LMSCommit('');
}

/**
 * Reports completion. The score is the percentage of questions whose first answer was right, but a score that
 * the LMS has already recorded is never lowered.
 * @param {number} right
 * @param {number} questions
 */
function complete(right, questions) {
  const score = questions > 0 ? Math.round((100 * right) / questions) : 100;
  if (wasCompleted && Number.parseFloat(read('core.score.raw')) >= score) return;
  commit({ 'core.score.min': 0, 'core.score.max': 100, 'core.score.raw': score, 'core.lesson_status': 'completed' });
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
  // Without an LMS, as in a preview from disk, the lesson saves its progress in the browser.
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
openLesson();
addEventListener('pagehide', () => lms?.LMSFinish(''), { once: true });
