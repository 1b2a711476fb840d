using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// Lets members finish their breakout group's summary after the groups have been called back. The group's own grain has
/// ended by then, so the main gathering takes the text for as long as it is open.
/// </summary>
public sealed class LateSummaries(Room room)
{
    private readonly Dictionary<string, BreakoutRow> _rows = [];

    /// <summary>
    /// Loads the groups that the next turn's commands name, because commands cannot read the database themselves.
    /// </summary>
    public async ValueTask Read(RoomCommand[] commands, Breakouts breakouts)
    {
        _rows.Clear();
        foreach (var id in commands.OfType<WriteLateSummary>().Select(static it => it.Group).Distinct())
        {
            if (await breakouts.Read(id) is { Ended: true } row && row.Gathering == room.Id)
            {
                _rows[id] = row;
            }
        }
    }

    public RoomAnswer Write(WriteLateSummary write, UnitOfWork work)
    {
        var member = write.Actor.Member;
        if (!room.IsVisibleTo(write.Actor) || !_rows.TryGetValue(write.Group, out var row) || !row.HasSeat(member))
        {
            return Refuse(CommonRefusals.NotFound);
        }

        var text = write.Text is null ? row.Summary : PlainText.Clean(write.Text, lines: true);
        // Replaces is the text that the writer started from. Write and Pause without a text have nothing to check, and
        // HandIn stores no flag, because an ended group's summary is shown anyway.
        var isStale = write.Replaces is not null && PlainText.Clean(write.Replaces, lines: true) != row.Summary;
        var refusal = write switch
        {
            _ when room.Log.Projection.IsMuted(member) => PostRefusals.Muted,
            { Text: null, Step: not SummaryStep.HandIn } => null,
            _ when PlainText.CodePoints(text) is 0 or > BreakoutLimits.SummaryCodePoints => GroupRefusals.SummaryLength,
            _ when isStale && text != row.Summary => GroupRefusals.SummaryChanged,
            _ => null,
        };
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        if (text != row.Summary)
        {
            _rows[row.Id] = row with { Summary = text };
            work.Add(SqlWrite.Must($"update breakout set summary = {text} where id = {row.Id}"));
            work.Audit(member, GroupActions.LateSummary, room.Id, row.Id);
        }

        return Done with
        {
            At = work.At,
        };
    }
}
