using Grains.Gatherings;
using Modules.Meetings;
using Platform.Storage.Journal;

namespace Modules.Study;

/// <summary>A reflection that was written at a time that is told.</summary>
/// <param name="Nth">The how-manieth of its author's.</param>
/// <param name="To">The one that it answers, counted from 1.</param>
internal sealed record ScriptedReflection(
    string Member,
    string Name,
    long Nth,
    string Text,
    long? To,
    DateTimeOffset At
);

/// <summary>
/// Writes the thread below an item as a hub that is shown has it behind it. No activation may hold it meanwhile.
/// </summary>
internal static class ScriptedThread
{
    public static async Task WriteAsync(IJournal journal, string item, IReadOnlyList<ScriptedReflection> said)
    {
        var roots = new long[said.Count + 1];
        Worth[] worths =
        [
            .. said.Select(static it =>
                PairSet.Create(it.Text).Letters < ReflectionRules.MinLetters ? Worth.Short : Worth.Point
            ),
        ];
        var writes = new GatheringWrites(item, 1, 0, said[^1].At)
        {
            IsStudyThread = true,
            Entries =
            [
                .. said.Select(
                    (it, i) =>
                        new Entry(
                            i + 1,
                            EntryKind.Message,
                            it.At,
                            it.Member,
                            it.Name,
                            $"d-{i + 1}",
                            it.To,
                            Text: it.Text
                        )
                ),
            ],
            OtherWrites =
            [
                .. said.Select(
                    (it, i) =>
                        new ReflectionWrite(
                            i + 1,
                            it.Member,
                            it.Nth,
                            it.To,
                            roots[i + 1] = it.To is { } to ? roots[to] : i + 1,
                            worths[i],
                            it.At
                        )
                ),
            ],
            Awards =
            [
                .. said.Index()
                    .Where(it => worths[it.Index] == Worth.Point)
                    .Select(it => new Award(
                        it.Item.Member,
                        PointRules.Reflection,
                        $"{item}/{it.Index + 1}",
                        it.Item.At
                    )),
            ],
        };
        var thread = new RelationWrites
        {
            Writes = new Changes().Must(ThreadRows.Create(item, 0, 1, said[0].At)).Writes,
        };
        if (
            await journal.AppendAsync(thread) is not Commit.Done and var refused
            || await journal.AppendAsync(writes) is not Commit.Done and var refusedToo
        )
        {
            throw new InvalidOperationException($"What was said below {item} could not be written.");
        }
    }
}
