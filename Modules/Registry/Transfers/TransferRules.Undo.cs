using System.Text.Json;

namespace Modules.Registry;

internal sealed partial class TransferRules
{
    /// <summary>The acceptance is taken back: the case ends as withdrawn, and whoever was told of it is told again.</summary>
    public Changes Retract(Actor actor, string reason)
    {
        var withdrawn = it with
        {
            State = TransferState.Withdrawn,
            Since = now,
            ClosedAt = now,
            AcceptedAt = null,
            DuesFrom = null,
            Why = reason,
        };
        var changes = Save(withdrawn, actor, ("undone", TransferState.Withdrawn, "", reason));
        var body = JsonSerializer.Serialize(new { @case = it.Id, undoneAt = now.ToUnixTimeMilliseconds() });
        foreach (var (to, addressee) in Addressees())
        {
            changes.Must(FilingPost.Queue($"{it.Id}/{to}/undone", it.Id, to, addressee, body, now));
        }

        return changes;
    }
}
