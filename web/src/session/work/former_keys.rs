//! The keys under which earlier versions saved progress: a lesson's title, in the reader's language.

use netsplit_lab::teach::lesson::text_hash;

/// A built-in lesson as it was while progress was keyed by title.
pub struct FormerLesson {
    pub id: &'static str,
    pub step_count: usize,
    /// The hashes of its English, German and Spanish keys. The keys themselves would enlarge the download.
    key_hashes: [u32; 3],
}

/// Returns the key that earlier versions derived from a title.
pub fn key_for_title(title: &str) -> String {
    title.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// Returns the built-in lesson whose progress was saved under `key`.
pub fn lesson_for_key(key: &str) -> Option<&'static FormerLesson> {
    let hash = text_hash(key);
    FORMER_LESSONS.iter().find(|lesson| lesson.key_hashes.contains(&hash))
}

const fn former(id: &'static str, step_count: usize, keys: [&str; 3]) -> FormerLesson {
    FormerLesson { id, step_count, key_hashes: [text_hash(keys[0]), text_hash(keys[1]), text_hash(keys[2])] }
}

static FORMER_LESSONS: [FormerLesson; 24] = [
    former(
        "challenge-deleted-returns",
        1,
        ["bringadeleteditembacktolife", "holeinengelschteneintraginslebenzurck", "resucitaundatoborrado"],
    ),
    former(
        "challenge-fool-a-clock",
        1,
        [
            "makearightclocklookwrongwithouttouchingit",
            "lasseinerichtigeuhrfalschaussehenohnesieanzufassen",
            "hazqueunrelojcorrectoparezcairmalsintocarlo",
        ],
    ),
    former("challenge-heal-this-cluster", 1, ["healthiscluster", "heilediesencluster", "curaesteclster"]),
    former(
        "challenge-last-ticket",
        1,
        ["sellthelasttickettwice", "verkaufedieletztekartezweimal", "vendedosveceslaltimaentrada"],
    ),
    former(
        "challenge-lose-a-write",
        1,
        [
            "loseanacknowledgedwritewithatmosttwofaults",
            "verlierebesttigtedatenmithchstenszweistrungen",
            "pierdeunaescrituraconfirmadacondosfalloscomomucho",
        ],
    ),
    former(
        "challenge-lost-lock",
        1,
        [
            "writewithalockthatyouhavelost",
            "schreibemiteinersperredieduverlorenhast",
            "escribeconunlockquehasperdido",
        ],
    ),
    former(
        "challenge-nobody-notices",
        1,
        [
            "switchaserveroffandletnobodynotice",
            "schalteeinenserverabundniemanddarfesmerken",
            "apagaunservidorsinquenadielonote",
        ],
    ),
    former(
        "challenge-off-and-on-again",
        1,
        [
            "thecauseisgoneandnobodyisservedendtheoutage",
            "dieursacheistwegderausfallnichtbeendeihn",
            "lacausayanoestlainterrupcinsacabaconella",
        ],
    ),
    former(
        "challenge-one-slow-server",
        1,
        [
            "keep99ofrequestsunder200mswithoneslowserver",
            "99derantwortenin200mstrotzeineslangsamenservers",
            "el99delasrespuestasen200msconunservidorlento",
        ],
    ),
    former(
        "challenge-one-wire",
        1,
        [
            "cutonewireandunseattheleaderagainandagain",
            "kappeeinkabelundsetzedenleaderimmerwiederab",
            "cortauncableyderribaallderunayotravez",
        ],
    ),
    former(
        "challenge-three-copies",
        1,
        [
            "loseawritethatmorethanhalfoftheservershad",
            "verlieredatendiemehralsdiehlftederserverhatte",
            "pierdeunaescrituraquetenamsdelamitaddelosservidores",
        ],
    ),
    former(
        "challenge-two-leaders",
        1,
        [
            "maketwoserversbelievethattheylead",
            "lasszweiserverglaubendasssiefhren",
            "hazquedosservidorescreanquelideran",
        ],
    ),
    former("lesson-cap", 6, ["whatwasgivenup", "wasaufgegebenwurde", "aquserenunci"]),
    former("lesson-clocks", 6, ["whytimestampslie", "warumzeitstempellgen", "porqumientenlasmarcasdetiempo"]),
    former(
        "lesson-last-writer",
        5,
        [
            "thelastwriterwinsandwholoses",
            "derletzteschreibergewinntundwerverliert",
            "ganalaltimaescriturayquinpierde",
        ],
    ),
    former(
        "lesson-latency",
        6,
        [
            "whyabusyserverfeelsslow",
            "warumeinbeschftigterserverlangsamwirkt",
            "porquunservidorocupadoparecelento",
        ],
    ),
    former("lesson-leader-crashes", 5, ["aleadercrashes", "einleaderstrztab", "secaeunlder"]),
    former(
        "lesson-load-balancing",
        5,
        ["oneserverslowsdown", "einserverwirdlangsam", "unservidorsevuelvelento"],
    ),
    former(
        "lesson-on-call",
        5,
        [
            "thenetworkisunreliablenodesfailclockslie",
            "dasnetzistunzuverlssigknotenfallenausuhrenlgen",
            "larednoesfiablelosnodosfallanlosrelojesmienten",
        ],
    ),
    former("lesson-sharding", 5, ["aserverjoins", "einserverkommtdazu", "entraunservidor"]),
    former("lesson-three-words", 6, ["threewordsonepicture", "dreiwrtereinbild", "trespalabrasunaimagen"]),
    former(
        "lesson-two-leaders",
        6,
        ["twoleadersonedecision", "zweileadereineentscheidung", "doslderesunadecisin"],
    ),
    former(
        "lesson-what-happened",
        5,
        ["fromthesymptombacktoitscause", "vomsymptomzurckzurursache", "delsntomaasucausa"],
    ),
    former(
        "lesson-write-vanishes",
        6,
        ["whyawritecanvanish", "warumgespeichertesverschwindenkann", "porqupuededesaparecerunaescritura"],
    ),
];
