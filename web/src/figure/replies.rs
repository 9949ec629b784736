//! Describes a figure and its frames to the script that shows them.

use netsplit_lab::stage::{Color, Point, Shape, svg};
use netsplit_lab::teach::figure::{Canvas, Control, ControlKind, Input, Mistake, Player};
use serde_json::{Value, json};

/// While the run only plays on, the picture and the link are brought up to date this often (s).
const PICTURE_INTERVAL: f64 = 0.08;
const LINK_INTERVAL: f64 = 1.0;

pub(super) struct OpenFigure {
    player: Player,
    canvas: Canvas,
    /// The run's number of events, and the size, when the picture was drawn.
    drawn: (u64, f64, f64),
    picture_age: f64,
    link_age: f64,
}

pub(super) fn mistakes(mistakes: &[Mistake]) -> Value {
    json!({"mistakes": Value::from_iter(mistakes.iter().map(|it| json!({"line": it.line, "text": it.text.as_str()})))})
}

/// The things that a figure consists of.
pub(super) fn outline(player: &Player) -> Value {
    let control = |control: &Control| {
        let kind = match control.kind {
            ControlKind::Choice => "choice",
            ControlKind::Switch => "switch",
            ControlKind::Slider => "slider",
        };
        let options = Value::from_iter(control.options.iter().map(|(name, _)| name.as_str()));
        json!({"kind": kind, "label": control.label.as_str(), "showsLabel": control.shows_label, "options": options})
    };
    json!({
        "title": player.title(),
        "controls": Value::from_iter(player.controls().iter().map(control)),
        "buttons": Value::from_iter(player.figure().buttons.iter().map(|button| button.label.as_str())),
        "numbers": Value::from_iter(player.numbers().into_iter().map(|number| number.label)),
        "hasCaption": player.caption().is_some(),
        "isClickable": player.figure().clickable,
    })
}

impl OpenFigure {
    pub(super) fn new(player: Player) -> Self {
        Self { player, canvas: Canvas::default(), drawn: (0, 0.0, 0.0), picture_age: 0.0, link_age: 0.0 }
    }

    /// Applies the reader's input, plays on, and returns what has changed.
    pub(super) fn frame(&mut self, input: Option<Input>, request: &Value) -> Value {
        let number = |name: &str| request[name].as_f64().unwrap_or(0.0);
        let (seconds, width, height) = (number("seconds"), number("width"), number("height"));
        let (jumps, player) = (self.player.jumps(), &mut self.player);
        let refusal = input.and_then(|input| player.take(input).err());
        if request["poses"] == true {
            player.pose();
        } else if request["skips"] == true {
            player.skip_to_telling_moment();
        }
        let is_still = seconds <= 0.0;
        if !is_still {
            player.play(seconds);
        }
        let has_jumped = player.jumps() != jumps;
        let mut reply = json!({"refusal": refusal, "hasJumped": has_jumped});

        let (state, is_new) =
            ((player.run().events(), width, height), is_still || has_jumped || input.is_some());
        self.picture_age += seconds;
        // Events can follow each other faster than it is worth drawing them.
        if is_new
            || self.picture_age >= PICTURE_INTERVAL
            || (state != self.drawn && self.picture_age > 2.0 * seconds)
        {
            (self.drawn, self.picture_age) = (state, 0.0);
            self.describe(&mut reply, width, height);
        }
        self.link_age += seconds;
        if is_new || self.link_age >= LINK_INTERVAL {
            (reply["link"], self.link_age) = (self.player.link().into(), 0.0);
        }
        reply["messages"] = to_svg(&self.canvas.messages(&mut self.player, is_still)).into();
        reply
    }

    /// Adds everything that changes with the run's state.
    fn describe(&mut self, reply: &mut Value, width: f64, height: f64) {
        let player = &self.player;
        if self.canvas.update(player, width, height) {
            let layer = |(at, shapes): &(Point, Vec<Shape>)| {
                let [x, y] = [at.x, at.y].map(svg::coordinate);
                format!("<g transform=\"translate({x} {y})\">{}</g>", to_svg(shapes))
            };
            let servers = self.canvas.servers().into_iter().filter(|_| player.figure().clickable).map(|server| {
                let area = Value::from_iter([server.area.x, server.area.y, server.area.width, server.area.height]);
                json!({"node": server.node, "name": server.description, "isUp": server.is_up, "area": area})
            });
            reply["picture"] = json!({
                "svg": self.canvas.layers().iter().map(layer).collect::<String>(),
                "description": self.canvas.description(),
                "servers": Value::from_iter(servers),
            });
        }
        let numbers = player
            .numbers()
            .into_iter()
            .map(|it| json!({"label": it.label, "text": it.text, "isBad": it.is_bad}));
        reply["state"] = json!({
            "caption": player.caption().map(|it| json!({"text": it.text, "rule": it.rule, "isNews": it.is_news})),
            "numbers": Value::from_iter(numbers),
            "options": Value::from_iter(player.options().iter().copied()),
            "used": Value::from_iter((0..player.figure().buttons.len()).map(|index| player.is_used(index))),
            "isEdited": player.is_edited(),
        });
    }
}

fn to_svg(shapes: &[Shape]) -> String {
    svg::group(shapes, &Color::css_variable)
}
