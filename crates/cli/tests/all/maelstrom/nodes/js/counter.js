// The g-counter and pn-counter workloads.
require('./gossip').summarize = (deltas) => deltas.reduce((sum, delta) => sum + delta, 0);
