using Platform.Organisation;

namespace Grains.Members;

/// <summary>
/// Holds what a member's devices share: unsent drafts, muted rooms, read positions in chats and the points already
/// seen. It uses Orleans persistence, because no query reads this state and no other data must be committed with it. It
/// is separate from <see cref="MemberGrain"/>, which thousands activate at once without needing any of this.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class OwnStateGrain([PersistentState("own")] IPersistentState<OwnState> held, TimeProvider clock)
    : Grain,
        IOwnStateGrain
{
    private bool _hasUnstoredMarks;

    public Task<OwnState> Read() => Task.FromResult(held.State with { Drafts = [.. Fresh(held.State.Drafts)] });

    /// <summary>Saves the draft for the room with the id <paramref name="place"/>. An empty text deletes it.</summary>
    public Task<Refusal?> Draft(string place, string text)
    {
        var refusal =
            !IsShortEnough(place) || RoomId.KindOf(place) is RoomKind.None ? CommonRefusals.Invalid
            : PlainText.CodePoints(text) > OwnLimits.DraftCodePoints ? CommonRefusals.PostTooLong
            : null;
        if (
            refusal is not null
            || text == (Fresh(held.State.Drafts).FirstOrDefault(draft => draft.Place == place)?.Text ?? "")
        )
        {
            return Task.FromResult(refusal);
        }

        var others = Fresh(held.State.Drafts).Where(draft => draft.Place != place);
        var drafts =
            text.Length == 0
                ? others
                : others.Append(new OwnDraft(place, text, clock.Now())).TakeLast(OwnLimits.MaxDrafts);
        return Keep(held.State with { Drafts = [.. drafts] }, "drafts");
    }

    public Task<Refusal?> Mute(string place, bool muted)
    {
        if (
            !IsShortEnough(place)
            || !(RoomId.IsMeeting(place) || RoomId.IsChat(place) || place is ['v' or 'l', '-', ..])
        )
        {
            return Task.FromResult<Refusal?>(CommonRefusals.Invalid);
        }

        var others = held.State.Muted.Where(id => id != place);
        return held.State.Muted.Contains(place) == muted
            ? Task.FromResult<Refusal?>(null)
            : Keep(
                held.State with
                {
                    Muted = muted ? [.. others.Append(place).TakeLast(OwnLimits.MaxMuted)] : [.. others],
                },
                "muted"
            );
    }

    public async Task<Refusal?> Mark(string chat, long seq) =>
        await Follow(chat, seq) ?? (_hasUnstoredMarks ? await Keep(held.State, "read") : null);

    /// <summary>Advances the read position in memory only. The next write or the deactivation stores it.</summary>
    public Task<Refusal?> Follow(string chat, long seq)
    {
        if (!RoomId.IsChat(chat))
        {
            return Task.FromResult<Refusal?>(CommonRefusals.Invalid);
        }

        if (!held.State.Read.Any(mark => mark.Place == chat && mark.Seq >= seq))
        {
            var others = held.State.Read.Where(mark => mark.Place != chat);
            held.State = held.State with
            {
                Read = [.. others.Append(new OwnMark(chat, seq)).TakeLast(OwnLimits.MaxMarks)],
            };
            _hasUnstoredMarks = true;
            GrainFactory.Notify(this.GetPrimaryKeyString(), new Notice(NoticeKinds.ChatRead, $"{chat}/{seq}"));
        }

        return Task.FromResult<Refusal?>(null);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _hasUnstoredMarks ? held.WriteStateAsync(cancellationToken) : Task.CompletedTask;

    public Task<Refusal?> See(long points) =>
        points <= held.State.Points
            ? Task.FromResult<Refusal?>(null)
            : Keep(held.State with { Points = points }, "seen");

    /// <summary>Stores the state, and notifies the member's devices which part of it has changed.</summary>
    private async Task<Refusal?> Keep(OwnState next, string key)
    {
        try
        {
            held.State = next;
            _hasUnstoredMarks = false;
            await held.WriteStateAsync();
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            // The write may or may not have happened. Deactivate, so that the next call reads what is stored.
            DeactivateOnIdle();
            return Platform.Storage.DiskSpace.IsExhausted(fault) ? CommonRefusals.DiskFull : CommonRefusals.Unavailable;
        }

        GrainFactory.Notify(this.GetPrimaryKeyString(), new Notice(NoticeKinds.Own, key));
        return null;
    }

    private IEnumerable<OwnDraft> Fresh(OwnDraft[] drafts)
    {
        var oldest = clock.Now() - OwnLimits.DraftAge;
        return drafts.Where(draft => draft.At > oldest);
    }

    private static bool IsShortEnough(string id) => id.Length <= OwnLimits.IdLength || RoomId.IsChat(id);
}
