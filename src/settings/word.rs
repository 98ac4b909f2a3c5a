//! Fields that take one of a few words, and fields that take one number only.

use super::bad_input::{BadInput, plain, quote};
use super::form::refused;
use super::json::Json;
use super::suggest::did_you_mean;

/// An enum written as a word.
pub trait Word: Copy + 'static {
    const WORDS: &'static [&'static str];
    /// What they mean, in the same order.
    const MEANINGS: &'static [Self];

    fn word(self) -> &'static str;
}

/// Which of the words it is; or says which there are.
pub fn index_in(json: &Json, words: &[&str]) -> Result<usize, BadInput> {
    let found = json.as_str().and_then(|text| words.iter().position(|&word| word == text));
    let allowed = || either(words) + &did_you_mean(json.as_str().unwrap_or_default(), words);
    found.map_or_else(|| refused(json, allowed()), Ok)
}

fn either(words: &[&str]) -> String {
    let mut all = String::new();
    for (index, word) in words.iter().enumerate() {
        let link = match index {
            0 => "",
            _ if index + 1 == words.len() => " or ",
            _ => ", ",
        };
        all.push_str(link);
        all.push_str(&quote(word));
    }
    all
}

/// An enum whose variants are words of the format, and may have numbers: `Put(3) = "put"`.
macro_rules! words {
    (
        $(#[$doc:meta])*
        $name:ident {
            $($(#[$variant_doc:meta])* $variant:ident $(($number:literal))? = $word:literal),+ $(,)?
        }
    ) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name { $($(#[$variant_doc])* $variant $(= $number)?),+ }

        impl $crate::settings::word::Word for $name {
            const WORDS: &'static [&'static str] = &[$($word),+];
            const MEANINGS: &'static [Self] = &[$($name::$variant),+];

            fn word(self) -> &'static str {
                match self { $($name::$variant => $word),+ }
            }
        }

        $crate::settings::word::word_form!($name);
    };
}
pub(crate) use words;

/// Lets a scenario have a field of a type that is a [`Word`].
macro_rules! word_form {
    ($name:ident) => {
        impl Default for $name {
            fn default() -> Self {
                <Self as $crate::settings::word::Word>::MEANINGS[0]
            }
        }

        #[cfg(all(test, not(target_arch = "wasm32")))]
        impl schemars::JsonSchema for $name {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> std::borrow::Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
                use $crate::settings::word::Word as _;
                schemars::json_schema!({ "enum": Self::WORDS })
            }
        }

        impl $crate::settings::form::Form for $name {
            fn read(
                &mut self,
                json: &$crate::settings::json::Json,
            ) -> Result<(), $crate::settings::bad_input::BadInput> {
                use $crate::settings::word::Word as _;
                *self = Self::MEANINGS[$crate::settings::word::index_in(json, Self::WORDS)?];
                Ok(())
            }
        }
    };
}
pub(crate) use word_form;

/// A field that takes one number only.
pub trait Fixed: Default {
    const VALUE: f64;
}

pub fn check(json: &Json, value: f64) -> Result<(), BadInput> {
    match json.as_f64() == Some(value) {
        true => Ok(()),
        false => refused(json, plain(value)),
    }
}

/// `fixed!(Name, value)`.
macro_rules! fixed {
    ($(#[$doc:meta])* $name:ident, $value:expr) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct $name;

        impl $crate::settings::word::Fixed for $name {
            const VALUE: f64 = $value;
        }

        impl $crate::settings::form::Form for $name {
            fn read(&mut self, json: &$crate::settings::json::Json) -> Result<(), BadInput> {
                use $crate::settings::word::Fixed as _;
                $crate::settings::word::check(json, Self::VALUE)
            }
        }
    };
}
pub(crate) use fixed;
