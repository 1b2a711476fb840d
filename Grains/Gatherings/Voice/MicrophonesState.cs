using System.Buffers.Binary;

namespace Grains.Gatherings;

/// <summary>
/// The open microphones of a room, at most one for each member, and the check of the sound that comes from them. They
/// exist only in the memory of the grain's current activation.
/// </summary>
/// <param name="fence">
/// The activation's number. It keeps microphone numbers distinct from those of earlier activations.
/// </param>
public sealed class MicrophonesState(long fence)
{
    /// <summary>Numbers wrap at 16 bits. Each activation starts this far beyond the last one's start.</summary>
    private const int NumbersPerFence = 4_099;

    private readonly List<HeldMicrophone> _open = [];

    /// <summary>
    /// For each member who has had a microphone: the id that their page gave to the tap on the button, with which it
    /// may be resumed, or null after a deliberate close.
    /// </summary>
    private readonly Dictionary<string, string?> _resumable = [];

    /// <summary>Members whose last microphone was closed to make room for another.</summary>
    private readonly HashSet<string> _yielded = [];

    /// <summary>
    /// The sound of a shared browser tab. It is played like a microphone, but does not count towards their limit.
    /// </summary>
    private HeldMicrophone? _screen;
    private long _lastNumber = fence * NumbersPerFence;

    /// <summary>Numbers each run (batch) of forwarded packets, above those of earlier activations.</summary>
    private long _lastRun = fence << 32;

    /// <summary>Null until the first one is opened.</summary>
    public OpenMicrophones? Snapshot { get; private set; }

    public IEnumerable<string> Owners => _open.Select(static held => held.Owner.Member);

    public int? ScreenNumber => _screen?.Shown.Number;

    public TakeSource SourceOf(ReadOnlySpan<byte> packets) =>
        BinaryPrimitives.ReadUInt16BigEndian(packets) == ScreenNumber ? TakeSource.Screen : TakeSource.Voice;

    /// <param name="presenter">Who shares a screen with sound; null if nobody does.</param>
    public void FollowScreen(Actor? presenter)
    {
        if (presenter?.Member == _screen?.Owner.Member)
        {
            return;
        }

        _screen = null;
        if (presenter is not null)
        {
            var shown = new Microphone(NextNumber(), presenter.Name, OnSite: false)
            {
                Member = presenter.Member,
                Screen = true,
            };
            // It belongs to no node, device or tap, because the shared screen decides how long it lives.
            _screen = new HeldMicrophone(shown, presenter, "", "", "");
        }

        NoteChange();
    }

    /// <summary>After a restart nothing is known about any member, so their page's claim is accepted.</summary>
    public Refusal? ValidateResume(string member, string tap) =>
        !_resumable.TryGetValue(member, out var knownTap) || knownTap == tap ? null
        : _yielded.Contains(member) ? VoiceRefusals.Yielded
        : VoiceRefusals.Closed;

    /// <summary>
    /// Where all places are taken, closes a silent microphone, or else one of lower precedence. False if there is neither.
    /// </summary>
    public bool TryFreePlace(Actor speaker, Func<Actor, Precedence> precedenceOf, DateTimeOffset now)
    {
        if (_open.Count(held => held.Owner.Member != speaker.Member) < VoiceLimits.MaxMicrophones)
        {
            return true;
        }

        var yielding = (
            from held in _open
            let precedence = precedenceOf(held.Owner)
            let isSilent = now - held.SoundedAt >= VoiceLimits.YieldsAfter
            let mustYield = isSilent ? precedence < Precedence.Stage : precedence < precedenceOf(speaker)
            where mustYield
            orderby isSilent descending, precedence, held.SoundedAt
            select held
        ).FirstOrDefault();
        if (yielding is null)
        {
            return false;
        }

        Close(yielding.Shown.Number);
        _yielded.Add(yielding.Owner.Member);
        return true;
    }

    /// <summary>Updates for each microphone whether its owner is physically on site.</summary>
    public void UpdateOnSite(Func<string, bool> isOnSite)
    {
        for (var i = 0; i < _open.Count; i++)
        {
            var held = _open[i];
            if (isOnSite(held.Owner.Member) != held.Shown.OnSite)
            {
                _open[i] = held with { Shown = held.Shown with { OnSite = !held.Shown.OnSite } };
                NoteChange();
            }
        }
    }

    /// <summary>Updates the owner of an open microphone, so that their rights follow their current posts.</summary>
    public void Refresh(Actor owner)
    {
        if (_open.FindIndex(held => held.Owner.Member == owner.Member) is >= 0 and var index)
        {
            _open[index] = _open[index] with { Owner = owner };
        }
    }

    public string? OwnerOf(int number) => Find(number)?.Owner.Member;

    /// <summary>Opens it in place of any other of this person, and returns its number.</summary>
    public int Open(OpenMicrophone open, string node, bool onSite, DateTimeOffset now)
    {
        var own = _open.Find(held => held.Owner.Member == open.Actor.Member);
        if (own is not null && (own.Tap, own.Node, own.Device) == (open.Tap, node, open.Device))
        {
            return own.Shown.Number;
        }

        var shown = new Microphone(NextNumber(), open.Actor.Name, onSite) { Member = open.Actor.Member };
        if (own is not null)
        {
            _open.Remove(own);
        }

        _open.Add(
            new HeldMicrophone(shown, open.Actor, node, open.Device, open.Tap) { HeardAt = now, SoundedAt = now }
        );
        _yielded.Remove(open.Actor.Member);
        _resumable[open.Actor.Member] = open.Tap;
        NoteChange();
        return shown.Number;
    }

    /// <summary>Closes a microphone. It cannot be resumed: the member must tap again.</summary>
    public void Close(int number)
    {
        if (Find(number) is { } held)
        {
            _resumable[held.Owner.Member] = null;
            _open.Remove(held);
            NoteChange();
        }
    }

    /// <summary>
    /// Closes all microphones, including those that have lost their connection and could otherwise be resumed.
    /// </summary>
    public void CloseAll()
    {
        CloseWhere(static _ => true);
        foreach (var member in _resumable.Keys)
        {
            _resumable[member] = null;
        }
    }

    public void CloseWhere(Func<HeldMicrophone, bool> closes) =>
        RemoveInvalid(mayBeHeard: held => !closes(held), isConnected: static _ => true);

    /// <summary>Closes those that may not be heard. Those that are not connected go too, but can be resumed.</summary>
    public void RemoveInvalid(Func<HeldMicrophone, bool> mayBeHeard, Func<HeldMicrophone, bool> isConnected)
    {
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            if (!mayBeHeard(_open[i]))
            {
                Close(_open[i].Shown.Number);
            }
            else if (!isConnected(_open[i]))
            {
                _open.RemoveAt(i);
                NoteChange();
            }
        }
    }

    /// <summary>
    /// The sound to forward to listeners. Null unless the packets come from this member's open microphone, within its
    /// rate limit.
    /// </summary>
    public SoundRun? Admit(string member, byte[] packets, DateTimeOffset now)
    {
        var count = SoundPackets.Count(packets, out var number);
        if (
            count == 0
            || (number == ScreenNumber ? _screen : Find(number)) is not { } held
            || held.Owner.Member != member
            || !held.Allowance.TrySpend(count, packets.Length, now.ToUnixTimeMilliseconds())
        )
        {
            return null;
        }

        held.HeardAt = now;
        if (SoundPackets.HaveSound(packets, out _))
        {
            held.SoundedAt = now;
        }

        return new SoundRun(++_lastRun, packets);
    }

    private HeldMicrophone? Find(int number) => _open.Find(held => held.Shown.Number == number);

    private int NextNumber()
    {
        int number;
        do
        {
            number = (int)(_lastNumber++ % ushort.MaxValue) + 1;
        } while (number == ScreenNumber || Find(number) is not null);
        return number;
    }

    private void NoteChange() =>
        Snapshot = new OpenMicrophones(
            (Snapshot?.Version ?? 0) + 1,
            [.. _open.Append(_screen).OfType<HeldMicrophone>().Select(static held => held.Shown)]
        );
}

/// <summary>Who keeps a microphone when more people want one than there are places.</summary>
public enum Precedence
{
    Member,

    /// <summary>An officer who leads beside the chair, or visits a group.</summary>
    Officer,

    /// <summary>The chair, the lecturer and the person who has the floor: at most three, who never yield.</summary>
    Stage,
}

/// <summary>An open microphone with the device that holds it.</summary>
public sealed record HeldMicrophone(Microphone Shown, Actor Owner, string Node, string Device, string Tap)
{
    public DateTimeOffset HeardAt { get; set; }

    /// <summary>When it was opened, or last sent more than silence.</summary>
    public DateTimeOffset SoundedAt { get; set; }
    public SoundAllowance Allowance { get; } = new();
}
