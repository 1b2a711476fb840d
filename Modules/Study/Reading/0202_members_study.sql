-- A member's rows of several years lie far apart. These indexes answer what each visit asks without reading those rows.
create index study_opened_own on study_opened (member, at, item, version, place);
create index study_item_corrected on study_item (id, version) where version > 1;

drop index quiz_answer_question;
create index quiz_answer_question on quiz_answer (question, member, choice);
