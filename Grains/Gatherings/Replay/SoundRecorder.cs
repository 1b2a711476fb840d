using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Buffers a recorded gathering's sound and shared screen, and saves them every few seconds as takes, which are
/// stretches of one person's sound or screen. Saving runs beside the grain's turns, so no message waits for it, and its
/// failure does not end the meeting.
/// </summary>
internal sealed class SoundRecorder(IServiceProvider services, IJournal journal, ILogger log)
{
    /// <summary>
    /// Together with the tick's interval and the write, this means that a crash loses less than five seconds.
    /// </summary>
    private static readonly TimeSpan SaveEvery = TimeSpan.FromSeconds(2.5);

    /// <summary>
    /// The longest silence, in milliseconds, that is recorded for a screen without sound. It keeps an outage, in which
    /// the room could not save, from becoming a long silence in the replay.
    /// </summary>
    private const long MaxSilence = 10_000;

    private SoundBuffer? _sound;
    private ScreenBuffer? _screen;
    private Task _saving = Task.CompletedTask;
    private DateTimeOffset _savedAt;

    public void Add(string member, TakeSource source, byte[] packets, DateTimeOffset now) =>
        (_sound ??= new SoundBuffer()).Add(member, packets, now, source);

    /// <summary>False if a key frame has to come first.</summary>
    public bool AddScreen(string member, byte[] frame) => (_screen ??= new ScreenBuffer()).TryAdd(member, frame);

    /// <summary>If one of the commands would start a recording, reads the conditions that may forbid it.</summary>
    public async ValueTask ReadRestrictions(Room room, RoomCommand[] commands)
    {
        if (Array.Exists(commands, static it => it is SetRecording { On: true }) && room.IsOpen)
        {
            room.Recording.CannotStoreSound = IsDiskFull();
            room.Recording.IsEvaluating = await IsEvaluating(room);
        }
    }

    public async Task OnTick(Room room, DateTimeOffset now)
    {
        var isOn = room.Proceedings.Recording == RecordingState.On;
        if ((!isOn && _sound is null && _screen is null) || now - _savedAt < SaveEvery)
        {
            return;
        }

        _saving = Save(_saving, room, [.. _sound?.Drain() ?? [], .. FilmSinceSaved(room, now)], _screen?.Drain() ?? []);
        _savedAt = now;
        (_sound, _screen) = isOn ? (_sound, _screen) : (null, null);
        try
        {
            room.Recording.CannotStoreSound |= isOn && IsDiskFull();
            room.Recording.IsEvaluating = isOn && journal.IsUp && await IsEvaluating(room);
        }
        catch (DbException)
        {
            // While the database is down the sound cannot be stored either, and Save reports that.
        }
    }

    /// <summary>Saves what is still buffered. For a trial meeting, that rest is dropped.</summary>
    public Task SaveRest(Room room)
    {
        var (sound, screen) = room.Info.Trial ? (null, null) : (_sound, _screen);
        (_sound, _screen) = (null, null);
        return _saving = Save(_saving, room, sound?.Drain() ?? [], screen?.Drain() ?? []);
    }

    /// <summary>
    /// A silent take for the time in which an uploaded video or music has played, so that the replay does not skip it.
    /// </summary>
    private Take[] FilmSinceSaved(Room room, DateTimeOffset now)
    {
        if (!room.Recording.IsRecording || !room.FilmShow.IsPlaying(now))
        {
            return [];
        }

        // It covers the time since the last save if that was recent, and only since the film was last played or moved.
        var from = now - _savedAt < 2 * SaveEvery ? _savedAt : now;
        var (film, to) = (room.Proceedings.Film!, now.ToUnixTimeMilliseconds());
        return [Take.Silent(film.By, TakeSource.Film, Math.Clamp(film.At, from.ToUnixTimeMilliseconds(), to), to)];
    }

    private async Task Save(Task before, Room room, Take[] takes, ScreenTake[] screens)
    {
        await before;
        // The replay skips time without sound, so a screen that brought none gets a silent take.
        var silences = screens
            .Where(screen => !Array.Exists(takes, it => it.Source == TakeSource.Screen && it.Member == screen.Member))
            .Select(static it =>
                Take.Silent(it.Member, TakeSource.Screen, Math.Max(it.From, it.To - MaxSilence), it.To)
            );
        try
        {
            foreach (var screen in screens)
            {
                await services.GetRequiredService<ScreenRecordings>().Save(room.Id, screen);
            }

            foreach (var take in takes.Concat(silences))
            {
                await services.GetRequiredService<Recordings>().Save(room.Id, take);
            }
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Recording {room.Id}");
            room.Recording.CannotStoreSound = true;
        }
    }

    private bool IsDiskFull() => services.GetService<IDiskReserve>()?.IsReached == true;

    // Meetings that vote and group meetings may not be recorded in the weeks in which their branch evaluates its
    // members. Other kinds, such as a Party lesson, may.
    private async Task<bool> IsEvaluating(Room room) =>
        (room.TakesVotes || room.Info.Type == GatheringType.GroupMeeting)
        && await services.GetRequiredService<IRunningEvaluations>().IsEvaluating(room.Info.NodePath);
}
