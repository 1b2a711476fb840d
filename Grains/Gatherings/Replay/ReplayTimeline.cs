namespace Grains.Gatherings;

/// <summary>
/// A stretch of one speaker's recorded sound (a <see cref="Take"/>), without its packets. <c>Media</c> is the id of its
/// file. <c>Start</c> (since 1970) and <c>Length</c> count packets of 20 ms.
/// </summary>
public sealed record StoredTake(
    string Media,
    string Member,
    long Start,
    int Length,
    TakeSource Source = TakeSource.Voice
)
{
    /// <summary>Takes of one track never overlap, and share a decoder.</summary>
    public string Track => $"{Member}/{Source}";
}

/// <summary>A take at its position in the replay, in packets of 20 ms from the beginning.</summary>
public sealed record PlacedTake(StoredTake Take, int Position)
{
    public int End => Position + Take.Length;
}

/// <summary>
/// Lays the takes of a gathering's recording out on one timeline for the replay. A silence of over three seconds is
/// shortened to one second.
/// </summary>
public sealed class ReplayTimeline
{
    /// <summary>Three seconds and one second, in packets of 20 ms.</summary>
    private const int LongestSilence = 150;
    private const int ShortenedSilence = 50;

    public ReplayTimeline(IEnumerable<StoredTake> takes)
    {
        var placed = new List<PlacedTake>();
        // The offset is recorded time minus replay position, and Length is the end of what is placed so far.
        long? offset = null;
        // If two officers delete a passage at once, both may have saved what is left of the same take.
        takes = takes.DistinctBy(static take => (take.Track, take.Start, take.Length));
        foreach (
            var take in takes.OrderBy(static it => it.Start).ThenBy(static it => it.Member, StringComparer.Ordinal)
        )
        {
            offset ??= take.Start;
            if (take.Start - offset > Length + LongestSilence)
            {
                offset = take.Start - Length - ShortenedSilence;
            }

            placed.Add(new PlacedTake(take, (int)(take.Start - offset)));
            Length = Math.Max(Length, placed[^1].End);
        }

        Takes = placed;
    }

    /// <summary>The takes in order of position.</summary>
    public IReadOnlyList<PlacedTake> Takes { get; }

    /// <summary>The length of the replay, in packets of 20 ms.</summary>
    public int Length { get; }

    public IEnumerable<PlacedTake> Between(long from, long to) => Takes.Where(it => it.End > from && it.Position < to);

    /// <summary>
    /// The takes merged into speaking turns, each being what one person said in one go, in order of position.
    /// </summary>
    public IEnumerable<PlacedTake> Turns()
    {
        var turns = new List<PlacedTake>();
        var lastOf = new Dictionary<string, int>();
        foreach (var next in Takes)
        {
            if (
                lastOf.TryGetValue(next.Take.Track, out var index)
                && turns[index] is var turn
                && next.Position - turn.End <= LongestSilence
                && HaveNoShortenedSilenceBetween(turn, next)
            )
            {
                turns[index] = turn with
                {
                    Take = turn.Take with { Length = Math.Max(turn.End, next.End) - turn.Position },
                };
                continue;
            }

            lastOf[next.Take.Track] = turns.Count;
            turns.Add(next);
        }

        return turns;

        static bool HaveNoShortenedSilenceBetween(PlacedTake first, PlacedTake second) =>
            second.Take.Start - second.Position == first.Take.Start - first.Position;
    }
}
