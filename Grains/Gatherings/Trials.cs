using Grains.Plans;
using Grains.Rules;
using Grains.VirtualBranches;
using Storage;

namespace Grains.Gatherings;

/// <summary>试开: a real gathering that counts for nothing while it runs, and whose records go with its end.</summary>
public static class Trials
{
    /// <summary>
    /// Only a flash gathering that begins now can be a trial, because nothing may outlast it: a vote changes standings, and an SMS,
    /// a call at night and the calls of what members founded are each counted against a limit or put on record.
    /// </summary>
    public static Refusal? Ask(GatheringCharter charter) =>
        !charter.Trial ? null
        : Outside.IsOutside(charter.NodePath) ? Rulebook.TrialOrganisation
        : charter is not { Type: GatheringType.Flash, Sms: false, Emergency: null, Activity: null } || charter.WasPlanned()
            ? Rulebook.TrialPlain
        : null;

    /// <summary>Takes away all that a room stores. The rows of the log stay without their content, because a log has no gaps.</summary>
    internal static Sql[] Forget(string id) =>
    [
        $"""
        update message set kind = case when kind in ('Opened', 'Closed') then kind else 'Reactions' end,
            author = null, client_id = null, target = null, body = {Minutes.MeetingLogs.Blank}
        where gathering = {id}
        """,
        $"delete from reach where place = {id} and member in (select member from roster_line where gathering = {id})",
        $"delete from attendance_mark where gathering = {id}",
        $"delete from reaction where gathering = {id}",
        $"delete from ballot where gathering = {id}",
        $"delete from prepared_poll where gathering = {id}",
        $"delete from flag where gathering = {id}",
        $"delete from flag_time where gathering = {id}",
        $"delete from appeal where gathering = {id}",
        $"delete from agenda_gist where gathering = {id}",
        $"delete from agenda_proposal where gathering = {id}",
        $"delete from meeting_paper where gathering = {id}",
        $"delete from media where gathering = {id}",
        $"delete from guest_link where gathering = {id}",
        $"delete from hall where gathering = {id}",
        $"delete from inbox where place = {id}",
    ];
}

/// <summary>Where a trial differs from any other room.</summary>
internal sealed partial class Room
{
    private bool IsForgotten => Charter.Trial && IsOver;

    // The database itself queues the calls of webhooks when the state changes, so the state is written before they are taken back.
    private void KeepFromWebhooks(Draft draft)
    {
        draft.Add(Terms);
        draft.Add(PlanFact.May($"delete from webhook_call where subject = {Id}"));
    }

    // It ends as a meeting that was not held, in the one commit that takes its records away.
    private void EndTrial(Draft draft)
    {
        Array.ForEach(Trials.Forget(Id), statement => draft.Add(PlanFact.May(statement)));
        Change(draft, Terms with { Proceedings = Proceedings.None });
        CallOff(draft, GatheringState.NotHeld, reason: null);
    }
}
