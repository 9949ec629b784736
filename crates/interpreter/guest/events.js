// The `events` module of Node.js.
'use strict';

/** @typedef {string | symbol} Name */
/** @typedef {{ listener: Function, once?: boolean }} Subscription */

class EventEmitter {
  static EventEmitter = EventEmitter;

  /** @type {(emitter: EventEmitter, name: Name) => Promise<unknown[]>} */
  static once = (emitter, name) =>
    new Promise((resolve, reject) => {
      if (name !== 'error') emitter.once('error', reject);
      emitter.once(name, (/** @type {unknown[]} */ ...args) => {
        emitter.off('error', reject);
        resolve(args);
      });
    });

  /**
   * The lists are replaced instead of changed, so that a listener can unsubscribe during `emit`.
   * @type {Map<Name, Subscription[]>}
   */
  #subscriptions = new Map();

  /** @type {(name: Name, change: (list: Subscription[]) => Subscription[]) => this} */
  #update(name, change) {
    const list = change(this.#subscriptions.get(name) ?? []);
    if (list.length > 0) this.#subscriptions.set(name, list);
    else this.#subscriptions.delete(name);
    return this;
  }

  /** @type {(name: Name, subscription: Subscription, index: number) => this} */
  #insert(name, subscription, index) {
    if (typeof subscription.listener !== 'function') throw new TypeError('The listener must be a function');
    this.emit('newListener', name, subscription.listener);
    return this.#update(name, (list) => list.toSpliced(index, 0, subscription));
  }

  /** @type {(name: Name, listener: Function) => this} */
  on(name, listener) {
    return this.#insert(name, { listener }, Infinity);
  }

  /** @type {(name: Name, listener: Function) => this} */
  once(name, listener) {
    return this.#insert(name, { listener, once: true }, Infinity);
  }

  /** @type {(name: Name, listener: Function) => this} */
  prependListener(name, listener) {
    return this.#insert(name, { listener }, 0);
  }

  /** @type {(name: Name, listener: Function) => this} */
  prependOnceListener(name, listener) {
    return this.#insert(name, { listener, once: true }, 0);
  }

  /** @type {(name: Name, listener: Function) => this} */
  off(name, listener) {
    const index = this.listeners(name).lastIndexOf(listener);
    return index < 0 ? this : this.#update(name, (list) => list.toSpliced(index, 1));
  }

  /** @param {Name} [name] */
  removeAllListeners(name) {
    if (name === undefined) this.#subscriptions.clear();
    else this.#subscriptions.delete(name);
    return this;
  }

  /** @type {(name: Name, ...args: unknown[]) => boolean} */
  emit(name, ...args) {
    const list = this.#subscriptions.get(name);
    if (list === undefined) {
      if (name === 'error') throw args[0];
      return false;
    }
    for (let index = 0; index < list.length; index++) {
      const subscription = list[index];
      if (subscription.once) this.#update(name, (current) => current.filter((other) => other !== subscription));
      subscription.listener.apply(this, args);
    }
    return true;
  }

  /** @param {Name} name */
  listeners(name) {
    return this.#subscriptions.get(name)?.map(({ listener }) => listener) ?? [];
  }

  /** @param {Name} name */
  listenerCount(name) {
    return this.listeners(name).length;
  }

  eventNames() {
    return [...this.#subscriptions.keys()];
  }

  /** In Node.js, the maximum only triggers a warning. */
  setMaxListeners() {
    return this;
  }
}

const { on, off } = EventEmitter.prototype;
Object.assign(EventEmitter.prototype, { addListener: on, removeListener: off });

module.exports = EventEmitter;
