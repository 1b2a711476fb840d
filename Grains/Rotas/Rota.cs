namespace Grains.Rotas;

/// <summary>An agency or a unit that takes turns.</summary>
/// <param name="Since">When it joined the rota.</param>
public sealed record RotaMember(string Id, DateTimeOffset Since);

/// <summary>A turn that was taken or is planned. One that was declined or cancelled is none.</summary>
public sealed record RotaTurn(string Member, DateTimeOffset At);

/// <summary>Whose turn it is: the fewest turns in the past 12 months, then the longest ago, then the order of the directory.</summary>
public static class Rota
{
    public const int Months = 12;

    /// <summary>The members as they stand in line for a turn at that moment. Turns that are planned for later count too.</summary>
    /// <param name="members">In the order of the directory.</param>
    public static string[] Line(IReadOnlyList<RotaMember> members, IEnumerable<RotaTurn> turns, DateTimeOffset at)
    {
        var own = turns.ToLookup(static it => it.Member, static it => it.At);
        var counted = new Dictionary<string, DateTimeOffset[]>();
        foreach (var newcomers in members.GroupBy(static it => it.Since).OrderBy(static it => it.Key))
        {
            // A newcomer starts with the turns of whoever had the fewest, so that its start ages out like theirs.
            var start = counted.Values.Select(days => days.Where(day => day < newcomers.Key && day > newcomers.Key.AddMonths(-Months)).ToArray())
                .MinBy(static days => days.Length) ?? [];
            foreach (var member in newcomers)
            {
                counted[member.Id] = [.. start, .. own[member.Id]];
            }
        }

        return
        [
            .. members.Select(static it => it.Id)
                .OrderBy(id => counted[id].Count(day => day > at.AddMonths(-Months))).ThenBy(id => own[id].DefaultIfEmpty(DateTimeOffset.MinValue).Max()),
        ];
    }
}
