-- The promises of a voided meeting wait for nobody. Restoring the meeting opens their cases again.
update case_file set state = 'Closed', ending = 'Withdrawn', closes_at = null, asked_at = null, deadline = null, wakes_at = null,
    closed_at = (select v.voided_at from opinion_reply r join meeting_void v on v.gathering = r.gathering where r.file = case_file.id),
    version = version + 1
where state <> 'Closed'
    and id in (select r.file from opinion_reply r join meeting_void v on v.gathering = r.gathering where v.restored_at is null);
