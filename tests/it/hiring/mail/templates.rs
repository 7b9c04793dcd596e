//! Edited templates, and users' text in emails.

use greenroom_domain::hiring::intake::LegalDetails;
use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::{EmailTemplate, TemplateValues, first_name, full_name};
use greenroom_export::messages::default_template;
use greenroom_services::email_content::{EmailContent, Sender};
use serde_json::json;

use super::{email, schedule, token, turn_on};
use crate::api::items;
use crate::durability::Rng;
use crate::org::Org;

const TEMPLATES: &str = "/api/v1/email-templates";

#[tokio::test]
async fn edited_template_is_sent_with_its_button_and_replies_go_to_the_scheduler() {
    let org = Org::start().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let smtp = turn_on(&org).await;
    let all = items(&manager.api.get(TEMPLATES).await.ok(200));
    let default = &all.iter().find(|one| one["name"] == "invitation").unwrap()["default"];
    let path = format!("{TEMPLATES}/invitation");
    let edit =
        |text: &str| json!({"subject": "{round}\nfor {position}", "text": text, "base": default});
    ann.api.put(&path, edit("Hi")).await.refused(403, "access.denied");
    let reset = format!("{TEMPLATES}/password_reset");
    manager.api.put(&reset, edit("Hi")).await.refused(404, "not_found");
    for text in ["Hi {nmae}", "Hi {{name}}", " ", &"x".repeat(8_001)] {
        let reply = manager.api.put(&path, edit(text)).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["text"]);
    }
    manager.api.put(&path, edit("Hi {name}, <i>welcome</i>")).await.ok(200);
    org.admin.api.put(&path, edit("From a stale tab")).await.refused(409, "conflict.state");

    let cleo = ("<b>Cleo</b> {round}", "cleo@example.org");
    let candidate = schedule(&manager.api, &[&json!(ann.id)], cleo).await;
    let sent = email(&smtp, cleo.1, 1).await;
    for part in [
        "Subject: Screen for Porter\r\n",
        &format!("Reply-To: Sam <{}>", manager.email),
        "Hi <b>Cleo</b> {round}, <i>welcome</i>\r\n\r\nPosition: Porter\r\nRound: Screen\r\n",
        "Hi &lt;b&gt;Cleo&lt;/b&gt; {round}, &lt;i&gt;welcome",
    ] {
        assert!(sent.contains(part), "lacks {part}: {sent}");
    }
    org.node.api().post("/api/v1/auth/invite", json!({"token": token(&sent)})).await.ok(200);

    // After a reset, and once the scheduler has left, the default text and the lead are back.
    manager.api.put(&path, default.clone()).await.ok(200);
    org.admin.api.delete(&format!("/api/v1/people/{}", manager.id)).await.ok(204);
    org.admin.api.patch(&candidate, json!({"email": "marsh@example.org"})).await.ok(200);
    let sent = email(&smtp, "marsh@example.org", 1).await;
    assert!(sent.contains("Subject: Interview with Lighthouse: Porter (Screen)"), "{sent}");
    assert!(sent.contains(&format!("Reply-To: Sam <{}>", ann.email)), "{sent}");

    org.admin.api.delete(&candidate).await.ok(204);
    let receipts = items(&org.admin.api.get("/api/v1/admin/erasures").await.ok(200));
    assert!(receipts[0]["counts"]["email_log"].as_u64() >= Some(2), "{receipts:?}");
}

#[test]
fn first_name_falls_back_to_the_whole_name() {
    for first in ["Cleo", "Jean-Luc", "Łukasz", "D’Arcy", "Rene\u{301}"] {
        assert_eq!(first_name(&format!(" {first}\u{a0}van der BERG")), first);
    }
    let unsure = "Dr. Ada Obi|Mrs Obi|Ada Obi, ACCA|De Luca Ada|Sukarno|ADA OBI|OBI Ada|J R Obi|ada obi|\
        高森 葵|김 민준|Иванов Иван|عبد الله|Nguyễn Văn An|Md Karim|ada@example.org|";
    for whole in unsure.split('|') {
        assert_eq!(first_name(whole), whole);
    }
    for (name, expected) in [
        ("Obi, Ada", "Ada|Obi|Ada Obi"),
        ("van der Berg,Ada Marie", "Ada|van der Berg|Ada Marie van der Berg"),
        ("García López, Ana", "Ana García López|García López|Ana García López"),
        ("Ada Obi, Ph.D., RN", "Ada|Obi|Ada Obi"),
        ("Ada Marie Obi", "Ada|Ada Marie Obi|Ada Marie Obi"),
    ] {
        let values = TemplateValues { name: name.into(), ..Default::default() };
        assert_eq!(values.fill("{first_name}|{last_name}|{name}"), expected);
    }
    let pieces = ["Ada", "Dr", "É", "葵", "\u{301}", "\u{202e}", ",", "-", " ", " ", "\n"];
    let mut rng = Rng::new();
    for _ in 0..2_000 {
        let name: String =
            (0..6).map(|_| pieces[rng.below(pieces.len() as u64) as usize]).collect();
        let (first, whole) = (first_name(&name), full_name(&name));
        assert!(first == whole || whole.starts_with(&format!("{first} ")), "{name:?}");
    }
}

#[test]
fn default_templates_are_valid_and_random_text_never_becomes_markup() {
    for template in EmailTemplate::ALL {
        for language in Language::ALL {
            let text = default_template(language, template);
            assert_eq!(template.validate(&text.subject, &text.text).unwrap(), text);
        }
        assert_eq!(json!(template), template.as_str());
    }
    let pieces =
        ["{", "}", "{name}", "<x", "\"x", "&", "https://", "é", "面", " ", "\n", "\r", "."];
    let mut rng = Rng::new();
    let mut random =
        || (0..8).map(|_| pieces[rng.below(pieces.len() as u64) as usize]).collect::<String>();
    let mut accepted = 0;
    for _ in 0..3_000 {
        let Ok(text) = EmailTemplate::Offer.validate(&random(), &random()) else { continue };
        accepted += 1;
        let filled =
            text.fill(&TemplateValues { name: "{name}{round}".into(), ..Default::default() });
        assert_eq!(filled.text, text.text.replace("{name}", "{name}{round}"));
        let content = EmailContent::new(Language::French, filled.subject, filled.text)
            .detail(random(), random());
        let legal = LegalDetails {
            privacy_contact: random(),
            imprint_url: random(),
            privacy_url: random(),
            email_signature: random(),
        };
        let sender = Sender { name: random(), legal };
        let html = content.note(random()).or_reply_to((&random(), &random())).html(&sender);
        assert!(!html.contains("<x") && !html.contains("\"x"), "{html}");
    }
    assert!(accepted > 1_000, "{accepted}");
}
