//! Deprecated names, kept so that programs written against earlier versions still compile.

use netsplit_sim::node::NodeId;

impl crate::Txn {
    #[deprecated = "use `digest`"]
    #[doc(hidden)]
    pub fn word(&self) -> u64 {
        self.digest()
    }
}

impl crate::Server {
    #[deprecated = "use `last_zxid`"]
    #[doc(hidden)]
    pub fn last(&self) -> u64 {
        self.last_zxid()
    }
}

impl crate::Change {
    #[deprecated = "use `digest`"]
    #[doc(hidden)]
    pub fn word(&self) -> u64 {
        self.digest()
    }
}

impl crate::Tree {
    #[deprecated = "use `cached_result`"]
    #[doc(hidden)]
    pub fn done(&self, client: NodeId, number: u64) -> Option<u64> {
        self.cached_result(client, number)
    }

    #[deprecated = "use `has_later_request`"]
    #[doc(hidden)]
    pub fn passed(&self, client: NodeId, number: u64) -> bool {
        self.has_later_request(client, number)
    }

    #[deprecated = "use `is_too_old`"]
    #[doc(hidden)]
    pub fn forgotten(&self, client: NodeId, number: u64) -> bool {
        self.is_too_old(client, number)
    }

    #[deprecated = "use `data_and_version`"]
    #[doc(hidden)]
    pub fn held(&self, key: u64) -> (u64, u32) {
        self.data_and_version(key)
    }
}
