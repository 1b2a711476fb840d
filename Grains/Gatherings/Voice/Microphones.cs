using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>What <see cref="Microphones"/> needs to know from the gathering or breakout group that it serves.</summary>
public interface IMicrophoneHost
{
    /// <summary>Whether the member is in the room with this device, through this web node.</summary>
    bool IsAt(string member, string node, string device);

    bool IsOnSite(string member);

    /// <summary>Why the person may not be heard now; null if they may.</summary>
    Refusal? AuthorizeSpeaking(Actor actor);

    /// <summary>A refusal that prevents opening a microphone, but does not close one that is open.</summary>
    Refusal? AuthorizeNew(Actor actor) => null;

    /// <summary>The person's rank when more people want a microphone than there are places.</summary>
    Precedence PrecedenceOf(Actor actor);
}

/// <summary>
/// The rules for opening and closing microphones in a gathering or a breakout group. None of this is stored: after a
/// restart, the pages that had a microphone open resume it.
/// </summary>
/// <param name="fence">The number of the grain's activation, from which the microphones are numbered.</param>
public sealed class Microphones(IMicrophoneHost host, IConversationHost people, long fence)
{
    public MicrophonesState State { get; private set; } = new(fence);

    /// <summary>Keeps the microphones open when the room's state is reloaded from the database.</summary>
    public void TakeOver(Microphones discarded) => State = discarded.State;

    public RoomAnswer Open(OpenMicrophone open, UnitOfWork work)
    {
        var member = open.Actor.Member;
        if (!host.IsAt(member, work.Node, open.Device))
        {
            return Refuse(people.IsVisibleTo(open.Actor) ? GatheringRefusals.NotInside : CommonRefusals.NotFound);
        }

        // Tap is the request id that the page gave to the member's tap on the button.
        var refusal =
            !RequestId.IsValid(open.Tap) ? PostRefusals.ClientId
            : host.AuthorizeSpeaking(open.Actor) is { } silenced ? silenced
            : open.Resume ? State.ValidateResume(member, open.Tap)
            : host.AuthorizeNew(open.Actor);
        // If all places are taken, this closes a microphone that is silent or of lower precedence.
        if (refusal is not null || !State.TryFreePlace(open.Actor, host.PrecedenceOf, work.At))
        {
            return Refuse(refusal ?? VoiceRefusals.AllInUse);
        }

        var number = State.Open(open, work.Node, host.IsOnSite(member), work.At);
        return Done with { Seq = number, At = work.At };
    }

    public RoomAnswer Close(CloseMicrophone close, UnitOfWork work)
    {
        if (!people.IsVisibleTo(close.Actor))
        {
            return Refuse(CommonRefusals.NotFound);
        }

        if (State.OwnerOf(close.Number) is { } owner && owner != close.Actor.Member && !people.IsOfficer(close.Actor))
        {
            return Refuse(RightRefusals.OfficerOnly);
        }

        State.Close(close.Number);
        return Done with { At = work.At };
    }

    /// <summary>
    /// Closes the microphones of members who may no longer speak, or whose device has gone. It runs after every turn,
    /// so that no command has to remember it.
    /// </summary>
    public void CloseInvalid(DateTimeOffset now)
    {
        State.RemoveInvalid(
            mayBeHeard: held => host.AuthorizeSpeaking(held.Owner) is null,
            isConnected: held =>
                now - held.HeardAt < VoiceLimits.MaxSilence && host.IsAt(held.Owner.Member, held.Node, held.Device)
        );
        State.UpdateOnSite(host.IsOnSite);
    }
}
