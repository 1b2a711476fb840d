using System.Globalization;

namespace Platform.Storage.Queries;

/// <summary><see cref="GatheredReads{T}"/> for what belongs to a member and a day.</summary>
/// <param name="read">Reads one day for these members, and tells how to get each one's part. Its queries go together.</param>
public sealed class DailyReads<T>(Func<string[], DateOnly, Task<Func<string, T>>> read)
    where T : class
{
    private const int DayLength = 10;

    private readonly GatheredReads<T> _reads = new(async keys =>
    {
        var found = new Dictionary<string, T>();
        foreach (var members in keys.GroupBy(static key => key[..DayLength], static key => key[DayLength..]))
        {
            var partOf = await read([.. members], DateOnly.Parse(members.Key, CultureInfo.InvariantCulture));
            foreach (var member in members)
            {
                found[members.Key + member] = partOf(member);
            }
        }

        return found;
    });

    public Task<T> OfAsync(string member, DateOnly day) => _reads.OfAsync(day.Text() + member)!;
}
