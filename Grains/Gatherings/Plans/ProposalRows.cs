using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>The names are stored; never rename one.</summary>
public enum ProposalState
{
    Open,
    Accepted,
    Declined,
}

/// <summary>The write that a meeting and the proposals' service share.</summary>
public static class ProposalRows
{
    public static Sql Close(string id, ProposalState state, string answer, DateTimeOffset now) =>
        $"update agenda_proposal set state = {state}, answer = {answer}, decided_at = {now} where id = {id} and state = 'Open'";
}
