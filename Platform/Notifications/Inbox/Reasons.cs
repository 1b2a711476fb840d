using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>
/// Whether what a line asks for is still to be done when its turn comes. A line's event begins with its kind.
/// </summary>
public sealed class Reasons(
    HubDatabase database,
    IOrganisationStore organisation,
    WorklistService service,
    HubCalendar calendar,
    PartSwitches parts,
    IEnumerable<INoticeTarget> targets
) : IFeature
{
    private readonly Dictionary<string, Func<DateOnly, Sql>> _conditions = targets
        .SelectMany(static target => target.Conditions)
        .ToDictionary(static condition => condition.Kind, static condition => condition.Holds);

    internal IEnumerable<string> Kinds => _conditions.Keys;

    internal bool CanLapse(string line) => _conditions.ContainsKey(KindOf(line));

    /// <summary>Those of the members for whom the line still has its reason.</summary>
    internal async Task<IReadOnlyList<string>> StillFor(string line, string[] members, DateTimeOffset now)
    {
        if (!_conditions.TryGetValue(KindOf(line), out var condition))
        {
            return members;
        }

        var running = targets.Where((await parts.Read()).Runs).SelectMany(static target => target.Conditions);
        if (!running.Any(it => it.Kind == KindOf(line)))
        {
            return [];
        }

        var left = await database.Query<string>(
            $"select i.member from inbox i where i.event = {line} and i.member in {members} and ({condition(calendar.DateOf(now))})"
        );
        return KindOf(line) == MorningDigest.Place ? await WithWork(left) : left;
    }

    /// <summary>
    /// The officers for whom something waits. What was put off, or is somebody else's to do, rings no phone.
    /// </summary>
    internal async Task<IReadOnlyList<string>> WithWork(IReadOnlyList<string> officers)
    {
        var busy = new List<string>();
        foreach (var (member, officer) in await organisation.Actors([.. officers], CancellationToken.None))
        {
            if (Array.Exists((await service.Read(officer)).Matters, static it => !it.Theirs && !it.Quiet))
            {
                busy.Add(member);
            }
        }

        return busy;
    }

    // A line about a thread begins with the thread's id, and that with its kind.
    private static string KindOf(string line) =>
        line.AsSpan().IndexOfAny('/', '-') is > 0 and var end ? line[..end] : line;
}
