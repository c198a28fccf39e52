//! A plan together with what [`Plan`] has no field for.
use reports::Text;
use serde_json::Value;

use crate::findings::ReportedFinding;
use crate::plan::Plan;

/// The answer of [`plan_report`](crate::plan_report).
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct PlanReport {
    /// What the deployment will do.
    pub plan: Plan,
    /// The findings of the plan, in the same order.
    pub findings: Vec<ReportedFinding>,
    /// The images of the stack that were described by [known images](scenarios::known_images).
    pub known_images: Vec<String>,
    /// The line that names them, and says what is assumed.
    pub(crate) sentence: Option<String>,
}

impl PlanReport {
    /// As [`Plan::to_text`], with a line about the known images.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        self.plan.text(with_details, self.sentence.as_deref())
    }

    /// As [`Plan::to_markdown`], with a line about the known images.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        self.plan.markdown(self.sentence.as_deref())
    }

    /// As [`Plan::to_json`], with the known images under `based_on`.
    #[must_use]
    pub fn to_json(&self) -> Value {
        let mut json = self.plan.to_json();
        let basis = &mut json["based_on"];
        basis["known_images"] = self.known_images.clone().into();
        if let Some(assumed) = basis["assumed"].as_array_mut().filter(|_| !self.known_images.is_empty()) {
            assumed.push("start".into());
        }
        json
    }
}
