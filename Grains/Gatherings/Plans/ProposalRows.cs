namespace Grains.Gatherings;

/// <summary>The state of a member's proposal for a meeting's agenda. The names are stored; never rename one.</summary>
public enum ProposalState
{
    Open,
    Accepted,
    Declined,
}

/// <summary>
/// The SQL that accepts or declines an open agenda proposal. The meeting's grain and the proposals service share it.
/// </summary>
public static class ProposalRows
{
    public static Sql Close(string id, ProposalState state, string answer, DateTimeOffset now) =>
        $"update agenda_proposal set state = {state}, answer = {answer}, decided_at = {now} where id = {id} and state = 'Open'";
}
