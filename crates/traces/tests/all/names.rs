//! Tests that names without `http.route` lose their users and tokens, and keep their routes.

use crate::support::*;
use serde_json::json;

/// Returns the endpoints of a service that gets one request with each of these names.
fn endpoints_of(names: &[&str]) -> Vec<String> {
    let model =
        traces(names.len() as i64, |trace| trace.spans[0]["name"] = names[trace.number as usize].into());
    let mut endpoints = Vec::from_iter(part(&model, "shop").endpoints.into_iter().map(|it| it.name));
    endpoints.sort();
    endpoints
}

#[test]
fn even_a_few_user_names_are_removed() {
    for (names, endpoint) in [
        (&["GET /users/ann/orders", "GET /users/James/orders"][..], "GET /users/{id}/orders"),
        (&["GET /api/v1/customer/ann.lee", "GET /api/v1/customer/newton"], "GET /api/v1/customer/{id}"),
        (&["GET /blogs/ann/posts", "GET /blogs/bob/posts", "GET /blogs/eve/posts"], "GET /blogs/{id}/posts"),
        (&["GET /~ann", "GET /~bob"], "GET /{id}"),
        (&["load session:ann", "load session:bob"], "load session:{id}"),
    ] {
        assert_eq!(endpoints_of(&[names, &["ping"]].concat()), [endpoint, "ping"]);
    }
}

#[test]
fn ordinary_routes_stay_apart() {
    let routes = [
        "GET /api/cart",
        "GET /api/cart/items",
        "GET /api/orders",
        "GET /api/pricing/items",
        "GET /api/shipping/items",
        "GET /api/stock/items",
        "GET /reports/daily",
        "GET /reports/monthly",
        "GET /reports/weekly",
        "GET /users/:name",
        "GET /users/me",
        "POST /account/change-password",
        "POST /users/login",
        "Users/Rename",
    ];
    assert_eq!(endpoints_of(&routes), routes);
}

/// Returns the endpoint for a name that occurs only once.
fn endpoint_of(name: &str) -> String {
    endpoints_of(&[name, "~"]).swap_remove(0)
}

#[test]
fn one_request_is_enough_to_hide_a_user_or_a_token() {
    for name in [
        "GET /reset-password/<aoeuidhtnsqo>",
        "GET /verify-email/<kqpwoeiruta>",
        "GET /password_reset/<Mq-abcxyz>",
        "GET /magic/<correct-horse-battery>",
        "GET /watch/<aB3dE9xQ>",
        "GET /users/<adminJohn>",
        "GET /users/<home-carol>",
        "GET /users/<me.jones>",
        "GET /users/<sign_lee>",
        "GET /users/<user42>",
        "GET /users/<toby>",
        "GET /users/<Zoë>",
        "GET /user/name/<oscar>",
        "GET /users/by-email/<nina>",
        "GET /users/search/<james>/orders",
        "GET /api/user-profile/<quentin>",
        "GET /api/getUser/<quentin>",
        "GET /contacts/<grace>",
        "GET /drivers/<grace>/trips",
        "GET /<erika>/repos",
        "GET /api/<ivan>/settings",
        "GET api/users/<ivan>",
        "GET /team/<ann.schmidt>",
        "GET /<ann>",
        "GET /view/<[ann]>",
        "GET /customerService/<ann>",
        "POST /<Ann.Schmidt>/Profile",
        "GET /proxy/<api.shop.app>/items",
        "<ann>",
        "login <mallory>",
        "send email to <laura>",
    ] {
        let parts: Vec<&str> = name.split(['<', '>']).collect();
        assert_eq!(endpoint_of(&parts.concat()), format!("{}{{id}}{}", parts[0], parts[2]));
    }
}

#[test]
fn no_first_name_is_a_route_word() {
    let names = "ada adam alan amy ann ben bill bob carl carter dan eve frank grace grant hunter ian jack joy \
        linus mark martin max may newton norton pat ray robin rose sam sue toby tom upton will";
    let kept: Vec<_> =
        names.split(' ').filter(|name| endpoint_of(&format!("GET /{name}")) != "GET /{id}").collect();
    assert!(kept.is_empty(), "{kept:?}");
}

#[test]
fn a_host_is_removed_whatever_its_domain() {
    for host in [
        "admin.corp.io",
        "shop.corp.de",
        "api.shop.app",
        "API.SHOP.STORE",
        "admin.test.",
        "10.0.0.7",
        "bücher.example",
    ] {
        for (name, endpoint) in
            [("GET @", "GET /"), ("@/checkout", "/checkout"), ("call @:443/cart", "call /cart")]
        {
            assert_eq!(endpoint_of(&name.replace('@', host)), endpoint, "{host}");
        }
    }
}

#[test]
fn routes_methods_and_services_keep_unusual_words() {
    for (name, tags, endpoint) in [
        ("GET /warenkorb/ann", json!({"http.route": "/warenkorb/{kunde}"}), "GET /warenkorb/{kunde}"),
        ("GET", json!({"http.route": "laden.corp.de/kasse"}), "GET /kasse"),
        (
            "laden.kasse/zahle",
            json!({"rpc.service": "laden.Kasse", "rpc.method": "Zahle"}),
            "laden.Kasse/Zahle",
        ),
        ("laden.kassenservice/zahle", json!({}), "laden.kassenservice/zahle"),
        ("KassenController#zahle", json!({}), "KassenController#zahle"),
        ("findKasse", json!({}), "findKasse"),
        ("process.lager", json!({}), "process.lager"),
        ("GET /lager/items", json!({}), "GET /lager/items"),
        ("GET /warenkorb/items", json!({}), "GET /{id}/items"),
        ("ann /cart", json!({"http.route": "/cart"}), "{id} /cart"),
    ] {
        let model = traces(1, |trace| {
            (trace.spans[0]["name"], trace.spans[0]["tags"]) = (name.into(), tags.clone());
            trace.call(0, "lager", 10..20);
        });
        assert_eq!(part(&model, "shop").endpoints[0].name, endpoint);
    }
}

#[test]
fn collections_stay_apart() {
    let collections = ["GET /coupons/search", "GET /flights/search", "GET /hotels/search"];
    assert_eq!(endpoints_of(&collections), collections);
    let busy = ["GET /fleet/health", "GET /ledger/health", "GET /tax/health"];
    assert_eq!(endpoints_of(&busy.repeat(4)), busy);
}

/// A seeded linear congruential generator, with Knuth's constants.
struct Random(u64);

impl Random {
    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        items[(self.0 >> 33) as usize % items.len()]
    }
}

#[test]
fn random_tokens_are_hidden() {
    let lower = "abcdefghijklmnopqrstuvwxyz";
    let letters = format!("{lower}{}", lower.to_uppercase());
    let mut random = Random(1);
    for (title, alphabet) in [
        ("lowercase", lower.to_owned()),
        ("uppercase", lower.to_uppercase()),
        ("hexadecimal", "0123456789abcdef".to_owned()),
        ("base36", format!("{lower}0123456789")),
        ("letters", letters.clone()),
        ("base62", format!("{letters}0123456789")),
        ("base64url", format!("{letters}0123456789-_")),
    ] {
        let alphabet: Vec<char> = alphabet.chars().collect();
        for length in [8, 12, 16, 22, 40] {
            let mut survivors = |prefix: &str, count| {
                let path = |_| {
                    let token = String::from_iter((0..length).map(|_| random.pick(&alphabet)));
                    format!("GET /{prefix}/{token}")
                };
                let paths = Vec::from_iter((0..count).map(path));
                // Each path occurs twice, or the number of unique values would give the tokens away.
                let endpoints = endpoints_of(&Vec::from_iter(paths.iter().map(String::as_str)).repeat(2));
                paths.iter().filter(|path| endpoints.contains(path)).count()
            };
            assert_eq!(survivors("reset-password", 10) + survivors("view", 100), 0, "{title}, {length}");
        }
    }
}

#[test]
fn generated_routes_keep_their_names() {
    let list = |text: &'static str| Vec::from_iter(text.split_whitespace());
    let prefixes = ["", "/api", "/v1", "/api/v2", "/internal", "/v1alpha1"];
    let nouns = list(
        "order product recommendation shipment coupon hotel flight booking warehouse ticket playlist device \
         workflow webhook job vehicle quiz thumbnail user account session transaction dashboard experiment",
    );
    let actions = list("search export count batch cancel status summary latest bulk-update findByName");
    let verbs = list("Get List Create Update Delete Watch Describe BatchGet Approve Schedule");
    let mut random = Random(2);
    for _ in 0..10 {
        let mut routes = Vec::new();
        for _ in 0..8 {
            let (prefix, noun, other) = (random.pick(&prefixes), random.pick(&nouns), random.pick(&nouns));
            let (verb, class) = (random.pick(&verbs), noun[..1].to_uppercase() + &noun[1..]);
            routes.extend([
                format!("GET {prefix}/{noun}s"),
                format!("GET {prefix}/{noun}s/{{id}}/{other}s"),
                format!("POST {prefix}/{noun}s/{}", random.pick(&actions)),
                format!("POST /shop.v1.{class}Service/{verb}{class}"),
                format!("shop.{class}s/{verb}{class}ById"),
                format!("{}{class}s", verb.to_lowercase()),
            ]);
        }
        routes.sort();
        routes.dedup();
        assert_eq!(endpoints_of(&Vec::from_iter(routes.iter().map(String::as_str))), routes);
    }
}

#[test]
fn routes_of_real_systems_keep_their_names() {
    let paths = "/checkout /pricing/quote /v1/recommendations /oauth2/token /oauth/check_token /graphql \
        /oauth/confirm_access /login/auth /sso/authenticate /tokens/access/_uuid_ /clients/_uuid_ \
        /authorization/code/_code_ /locations/user/user_uuid:_uuid_ /locations/user/:username \
        /v2/profile/user/getuserbyssotoken /api/proxied/locations/_uuid_/smartapps/client/_uuid_ \
        /api/proxied/smartapps/_uuid_/versions/_uuid_/installations /assets/components/common/spinner-sm \
        /location/update/v4 /users/me/playlists /users/:userId/trips /actuator/info /analytics/funnel \
        /.well-known/openid-configuration /swagger-ui/index.html /robots.txt /favicon.ico /wp-admin/admin-ajax.php \
        /user-service/rename /apis/apps/v1/deployments /blog/posts /us/pricing \
        /v1/chat/completions /debug/pprof/heap /cart/add-to-cart /auth/forgot-password";
    let others =
        ["post api proxy proxy", "OrderVehicle", "GetHTTPStatus", "UsersController#show", "Users::rename"];
    let names = paths.split(' ').map(|path| format!("GET {path}")).chain(others.map(String::from));
    let changed: Vec<_> = names.filter(|name| !endpoint_of(name).eq_ignore_ascii_case(name)).collect();
    assert!(changed.is_empty(), "{changed:?}");
}
