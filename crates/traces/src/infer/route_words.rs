//! The ordinary words of routes and operations. Each also stands for its plural.
//!
//! A word that is a common first name, such as `bill` or `mark`, does not belong here.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

/// The words with which the name of a method can start.
const VERBS: &str = "\
    accept ack acknowledge activate add adjust allocate analyze append apply approve archive assign attach \
    authenticate authorize batch browse build calculate call cancel capture change charge check clear clone \
    close commit compare complete compute confirm connect consume convert copy count create deactivate \
    decline decode decrypt delete deliver deny deploy describe destroy detach disable disconnect discover \
    dispatch download edit empty enable encode encrypt enqueue enroll estimate evaluate exchange execute \
    expire export fetch filter find finish flush follow forward fulfill generate get handle import insert \
    install introspect invalidate invite invoke join leave link list load lock login logout lookup merge \
    migrate modify move notify open order parse patch pause pay ping place poll post predict prepare process \
    provision publish pull purge push put query rank read receive recommend redeem redirect refresh refund \
    register reject release reload remove rename render renew replace reply report request resend reserve \
    reset resize resolve restart restore resume retrieve retry return revoke rollback rotate run save scan \
    schedule search select send set settle share ship show sign start stop store submit subscribe suggest \
    suspend sync track transfer translate trigger unfollow unlink unlock unsubscribe update upgrade upload \
    upsert validate verify view vote watch withdraw write";
const OTHER_WORDS: &str = "\
    2fa a about access account action activation active activity actuator ad ads adapter address admin agent \
    aggregate agreement ajax album alert all allocation amount analysis analytics and announcement answer \
    api app application appointment approval area article artifact artist as asset assignment attachment \
    attempt attribute auction audio audit auth authentication author authorization autocomplete availability \
    available avatar backend background backup badge balance bank banner base basic basket benefit bid bike \
    billing block blog board body book booking bookmark bootstrap bot branch brand broker bucket budget bulk \
    bundle business by cache calendar callback campaign captcha car card carrier cart case catalog catalogue \
    category certificate challenge channel chart chat checkin checkout child city claim class click client \
    cloud cluster code collection column command comment common community company completion component \
    condition config configuration confirmation connection consent console consumer contact container \
    content context contract controller conversation conversion cookie core cost counter country coupon \
    course credential credit cron csrf css csv currency current custom customer daily dashboard data \
    database dataset date day deal debit debug default definition delivery demo department deployment \
    deposit description destination detail device diff direct directory discount discovery dispute doc \
    document domain draft driver echo edge editor egress element email embed embedding employee endpoint \
    engine enrollment entitlement entity entry environment episode error eta event exam execution exist \
    expense experiment explore extension external facet faq fare favicon favorite favourite feature featured \
    fee feed feedback field file first flag fleet flight flow folder follower following font for forecast \
    forgot form format forum fraud friend from frontend fulfillment full function funnel gallery game \
    gateway general genre geo geocode gif gift github global goal google graph graphql group grpc guest \
    guide handler hash head header health healthcheck healthy healthz heap heartbeat hello help history hold \
    home hook host hotel hour html http https ico icon id ids identity image img in inbox incident index info \
    ingest ingress init input insight installation instance insurance int integration interest internal \
    inventory invitation invoice issue item job journal js json jwks jwt key known label language last \
    latest layout lead leaderboard ledger legal lesson level library license like limit line listing live \
    liveness livez loan local locale location log loyalty magic mail main manage management manifest map \
    market match me media meeting member membership menu merchant message meta metadata method metric mfa \
    migration mobile mode model moderation module monitor month monthly movie multi music mutation my name \
    namespace navigation nearby nearest network new news newsletter next node note notification number oauth \
    oauth2 object of off offer office on online openapi openid operation option org organisation \
    organization origin otp out output overview owner package page panel partner password path patient \
    payload payment payout payroll pdf pending people period permission person phone photo php picture \
    pipeline plan platform playback player playlist plugin png pod point policy pool popular portal \
    portfolio position pprof prediction preference presence preview previous price pricing primary privacy \
    private producer product profile program progress project prometheus promo promotion property proto \
    provider proxied proxy public purchase question queue quiz quota quote range rate rating raw reaction \
    readiness ready readyz realm reason receipt recent recipe recipient recommendation record recovery \
    reference referral region registration registry related reminder rental repo repository reservation \
    resource response rest restaurant result review revision reward ride risk robot role room root route \
    router routing row rpc rule sale saml sample schema scope score screen script seat secret section \
    security segment self seller sensor server service servlet session setting setup shipment shipping shop \
    shopping signal signature signin signout signup similar simple single site sitemap size sku slot slug sm \
    smart sms snapshot social socket song source space spinner sql sso stage standard stat state statement \
    static statistic status step stock storage story str stream string student style subject subscription \
    summary supplier support supported survey svg swagger system tab table tag target task tax team \
    telemetry template tenant term test text theme thread thumbnail ticket tier time timeline timeout title \
    to todo token tool top topic total tour trace tracking trade transaction translation trend trending \
    trial trip txn txt type u ui unit unread up uri url us usage user username uuid validation value \
    variable variant vehicle vendor venue verification version video visit volume voucher wallet warehouse \
    weather web webhook website websocket week weekly well widget wiki wishlist with withdrawal work worker \
    workflow workspace wp ws xml year zone";
/// Each ending of a plural, with the ending of its singular.
const PLURAL_ENDINGS: [(&str, &str); 3] = [("s", ""), ("es", ""), ("ies", "y")];
/// The lengths of a word that may be several route words, such as `getbyid`. A shorter one may be `toby`.
const COMPOUND_LENGTHS: Range<usize> = 5..32;
/// The only words of under three letters that a compound can have. With others, names such as `linus` would pass.
const SHORT_PARTS: [&str; 3] = ["by", "id", "to"];

static WORDS: LazyLock<BTreeSet<&str>> =
    LazyLock::new(|| VERBS.split(' ').chain(OTHER_WORDS.split(' ')).collect());

pub(super) fn is_verb(word: &str) -> bool {
    VERBS.split(' ').any(|verb| verb == word)
}

/// Takes a word in lowercase.
pub(super) fn is_route_word(word: &str) -> bool {
    is_listed(word) || is_version(word) || is_compound(word)
}

fn is_listed(word: &str) -> bool {
    let is_plural = |(plural, singular): &(&str, &str)| {
        word.strip_suffix(plural)
            .is_some_and(|stem| stem.len() > 2 && WORDS.contains(&*[stem, *singular].concat()))
    };
    WORDS.contains(word) || PLURAL_ENDINGS.iter().any(is_plural)
}

/// Recognizes `v2` and `v1beta1`.
pub(super) fn is_version(word: &str) -> bool {
    word.strip_prefix('v')
        .is_some_and(|rest| rest.replace("alpha", "").replace("beta", "").parse::<u8>().is_ok())
}

/// Recognizes route words without separators, as they are after Zipkin has turned a name into lowercase.
fn is_compound(word: &str) -> bool {
    if !word.is_ascii() || !COMPOUND_LENGTHS.contains(&word.len()) {
        return false;
    }
    let is_part = |part: &str| SHORT_PARTS.contains(&part) || part.len() > 2 && is_listed(part);
    let mut starts = vec![0];
    for end in 1..=word.len() {
        let ends_part = starts.iter().any(|&start| is_part(&word[start..end]));
        starts.extend(ends_part.then_some(end));
    }
    starts.contains(&word.len())
}
