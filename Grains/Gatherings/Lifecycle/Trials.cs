using Platform.Notifications;

namespace Grains.Gatherings;

/// <summary>
/// The rules of a trial (试开), a practice gathering. It works like a real one but counts for nothing, and its records
/// are erased when it ends.
/// </summary>
public static class Trials
{
    /// <summary>
    /// Refuses a trial unless it is a flash gathering (闪聚, a kind without votes) that starts now and belongs to no
    /// activity, because nothing may outlast a trial. An SMS, an emergency call at night, and a summons outside the
    /// organisation tree (in a virtual branch or life group) are each counted against a limit or recorded.
    /// </summary>
    public static Refusal? Validate(GatheringInfo info) =>
        info switch
        {
            { Trial: false } => null,
            _ when OutsideTree.IsOutside(info.NodePath) => GatheringRefusals.TrialOrganisation,
            { Type: GatheringType.Flash, Sms: false, Emergency: null, Activity: null } when !info.WasPlanned() => null,
            _ => GatheringRefusals.TrialPlain,
        };

    private static Sql SummonerOf(string id) => $"select summoner from gathering where id = {id}";

    /// <summary>
    /// Returns the statements that erase everything the room has stored. The rows of its log are blanked instead of
    /// deleted, because a log must have no gaps. They become Reactions entries without counts, which readers ignore.
    /// </summary>
    internal static SqlWrite[] Forget(string id) =>
        [
            SqlWrite.May(
                $"""
                update message set kind = case when kind in ('Opened', 'Closed') then kind else 'Reactions' end,
                    author = null, client_id = null, target = null, body = {LogPrivacy.Blank}
                where gathering = {id}
                """
            ),
            // The attempts to reach the members' phones, and the record of who sent the summons.
            SqlWrite.May(DueLines.Forget(id, RosterMembers(id))),
            SqlWrite.May(CommandWrite.DeleteCreation(SummonerOf(id), id)),
            SqlWrite.May($"delete from attendance_mark where gathering = {id}"),
            SqlWrite.May($"delete from reaction where gathering = {id}"),
            SqlWrite.May($"delete from ballot where gathering = {id}"),
            SqlWrite.May($"delete from prepared_poll where gathering = {id}"),
            SqlWrite.May($"delete from flag where gathering = {id}"),
            SqlWrite.May($"delete from flag_time where gathering = {id}"),
            SqlWrite.May($"delete from appeal where gathering = {id}"),
            SqlWrite.May($"delete from agenda_gist where gathering = {id}"),
            SqlWrite.May($"delete from minutes_field where gathering = {id}"),
            SqlWrite.May(MediaStore.Remove(Photos(id))),
            SqlWrite.May($"delete from minutes_photo where gathering = {id}"),
            SqlWrite.May($"delete from agenda_proposal where gathering = {id}"),
            SqlWrite.May($"delete from meeting_paper where gathering = {id}"),
            SqlWrite.May(MediaStore.Remove($"gathering = {id}")),
            SqlWrite.May($"delete from guest_link where gathering = {id}"),
            SqlWrite.May($"delete from hall where gathering = {id}"),
            .. Decks.Erase(id).Append(Films.Erase(id)).Concat(Breakouts.Erase(id)).Select(SqlWrite.May),
            .. OpinionRows.Forget(id).Select(SqlWrite.May),
            SqlWrite.May($"delete from breakout where gathering = {id}"),
            SqlWrite.May(InboxLines.Remove($"place = {id}")),
        ];

    private static Sql Photos(string id) => $"id in (select media from minutes_photo where gathering = {id})";

    private static Sql RosterMembers(string id) => $"select member from roster_line where gathering = {id}";
}
