-- The keys of messages that their authors have taken back.
delete from search_text where (place, seq) in (
    select h.gathering, h.target from message h where h.kind = 'Hidden' and h.body like '%"takenBack":%');
