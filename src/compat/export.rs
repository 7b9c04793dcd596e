//! The released paths of `greenroom::export`.

pub use greenroom_export::{ReportFormat as Format, ReportFormat, render, table};

pub use self::candidate_record as record;
pub mod candidate_record {
    pub use greenroom_export::candidate_record::{page, rows};
}
pub mod conversation {
    pub use greenroom_export::conversation::report;
}
pub mod icalendar {
    pub use greenroom_export::icalendar::{
        CalendarInvite, CalendarInvite as Invite, FeedEvent, feed, in_zone, invite, is_zone,
        partial_feed, uid, uninvite,
    };
}
pub mod personal_data {
    pub use greenroom_export::personal_data::{
        DataExportError, DataExportError as NotMade, DataExporter, DataExporter as Takeout,
        ExportArchive as Archive, ExportArchive,
    };
}
pub mod spreadsheet {
    pub use greenroom_export::spreadsheet::{Sheet, SheetCell, XLSX_MEDIA_TYPE};
}
