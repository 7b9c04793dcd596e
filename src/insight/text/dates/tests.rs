//! Tests of date and period formats.

use super::*;
use crate::text::lexicon::Lexicon;

fn parsed_periods(text: &str) -> Vec<(i64, i64, String)> {
    let document = Document::read(&Lexicon::new(), text);
    let show = |date: YearMonth| match date.month {
        Some(month) => format!("{}-{month:02}", date.year),
        None => date.year.to_string(),
    };
    periods(&document)
        .into_iter()
        .map(|period| {
            let to = match period.to {
                PeriodEnd::At(date) => show(date),
                PeriodEnd::Now => "now".to_owned(),
            };
            (period.from.year, period.from.month.unwrap_or(0), to)
        })
        .collect()
}

#[test]
fn common_period_formats_are_parsed() {
    for (text, year, month, to) in [
        ("Nurse, St Mary, Mar 2019 – present", 2019, 3, "now"),
        ("03/2018 to 11/2020 Acme", 2018, 3, "2020-11"),
        ("03.2018 - 11.2020 Acme", 2018, 3, "2020-11"),
        ("2017-2019 Driver", 2017, 0, "2019"),
        ("2017-19 Driver", 2017, 0, "2019"),
        ("2019-03 – 2020-11 Driver", 2019, 3, "2020-11"),
        ("September 2014 until June 2016", 2014, 9, "2016-06"),
        ("I was there between 2014 and 2016.", 2014, 0, "2016"),
        ("I have been with them since 2021.", 2021, 0, "now"),
        ("from 2014 to 2016 in Leeds", 2014, 0, "2016"),
        ("Data Engineer, Jan '22 - Present", 2022, 1, "now"),
        ("Analyst, Mar '18 - Dec '21", 2018, 3, "2021-12"),
        ("Sep 15 - NOW", 2015, 9, "now"),
        ("Jan 15 - Sep 15", 2015, 1, "2015-09"),
        ("Trainee, June-August 2017", 2017, 6, "2017-08"),
        ("Jun-98 to May-04", 1998, 6, "2004-05"),
        ("01/03/2019 – CURRENT", 2019, 3, "now"),
        ("06/15/2019 – 28/02/2020", 2019, 6, "2020-02"),
        ("01.03.2019 bis heute", 2019, 3, "now"),
        ("3 June 2018 - 12 March 2019", 2018, 6, "2019-03"),
        ("seit 04/2020", 2020, 4, "now"),
        ("Janvier 2019 – Aujourd'hui", 2019, 1, "now"),
        ("Jun 2018 to Till Date", 2018, 6, "now"),
        ("| 03/21 - now | Driver", 2021, 3, "now"),
        ("Driver 06/11-02/21", 2011, 6, "2021-02"),
        ("Manager '15–now", 2015, 0, "now"),
        ("'04 – '15 Mechanic", 2004, 0, "2015"),
        ("2006-10 Consultant", 2006, 0, "2010"),
        ("teacher (1988–95)", 1988, 0, "1995"),
        ("IX 2015 – obecnie", 2015, 9, "now"),
        ("augusti 2013 – maj 2017", 2013, 8, "2017-05"),
        ("School years 2016/17 to 2019/20", 2016, 0, "2020"),
        ("Junio a diciembre de 2016", 2016, 6, "2016-12"),
        ("From July to September of 2023", 2023, 7, "2023-09"),
        ("2016 May – 2022 October", 2016, 5, "2022-10"),
        ("Feb 2015 – a la fecha", 2015, 2, "now"),
        ("12-Mar-2022 | 20-Nov-2022", 2022, 3, "2022-11"),
        ("(March 1, 2018 - Continuing)", 2018, 3, "now"),
        ("2016.07–2019.03 Process", 2016, 7, "2019-03"),
        ("2012.8-2013.7: Visiting", 2012, 8, "2013-07"),
        ("July2018–Present", 2018, 7, "now"),
        ("Teller;2016-02-15;2019-04-19;", 2016, 2, "2019-04"),
        ("ago/2021 → atual", 2021, 8, "now"),
        ("present - 2019", 2019, 0, "now"),
        ("5 - 11/2012 TechniSat", 2012, 5, "2012-11"),
        ("01/'21-04/'22 Postdoc", 2021, 1, "2022-04"),
        ("2015 - 2019 'Acme' Driver", 2015, 0, "2019"),
        ("Summer '15 to Spring '18: Ski Instructor", 2015, 0, "2018"),
        ("autumn 2013 – now Teacher", 2013, 0, "now"),
        ("from the winter of 2011 to summer 2012", 2011, 0, "2012"),
        ("Project 1: 05/2015 – 08/2015", 2015, 5, "2015-08"),
        ("8/17-present Lead Welder", 2017, 8, "now"),
        ("04.13 – 09.16 Carpenter", 2013, 4, "2016-09"),
        ("10.16 – today Foreman", 2016, 10, "now"),
        ("Feb 18 – till now", 2018, 2, "now"),
        ("Since 08/19: Test Lead", 2019, 8, "now"),
        ("2018- 2019 Porter", 2018, 0, "2019"),
        ("Sep12 – May16", 2012, 9, "2016-05"),
        ("Jul 14- Dec 14", 2014, 7, "2014-12"),
        ("Oct 97-May 98, Accountant", 1997, 10, "1998-05"),
        ("Dec25, 2008 – March 30,2017", 2008, 12, "2017-03"),
        ("1st June 2016 to July 5th 2017", 2016, 6, "2017-07"),
        ("09. 2020 – 12. 2020", 2020, 9, "2020-12"),
    ] {
        assert_eq!(parsed_periods(text), [(year, month, to.to_owned())], "{text}");
    }
}

#[test]
fn non_periods_are_ignored() {
    for text in [
        "We had 2019 to do items.",
        "from 900 to 200 ms",
        "In 2019, then in 2021",
        "2019 to 2014",
        "Call 030/2018",
        "may not",
        "on March 18 - 21 people came",
        "3 - 4 of 2019",
        "phased out 12/2019",
        "from 2.15 – 3.20 euros",
        "NVQ Level 3 - 09/2012",
        "June 10-August 15 2019",
    ] {
        assert_eq!(parsed_periods(text), [], "{text}");
    }
}
