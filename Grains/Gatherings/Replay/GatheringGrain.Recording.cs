using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Grains.Gatherings;

/// <summary>Recorded sound is stored beside the room's turns: no message waits for it, and no failure of it ends the meeting.</summary>
internal sealed partial class GatheringGrain
{
    /// <summary>With the beat and the write, a crash loses less than five seconds.</summary>
    private static readonly TimeSpan SaveEvery = TimeSpan.FromSeconds(2.5);

    private Tape? _tape;
    private Task _saving = Task.CompletedTask;
    private DateTimeOffset _savedAt;

    private async ValueTask ReadRecordingBars(Room room, RoomCommand[] commands)
    {
        if (Array.Exists(commands, static it => it is SetRecording { On: true }) && room.IsOpen)
        {
            room.CannotStoreSound = IsDiskFull();
            room.IsEvaluating = await IsEvaluating(room);
        }
    }

    private async Task FollowRecording(Room room)
    {
        var isOn = room.Proceedings.Recording == RecordingState.On;
        if ((!isOn && _tape is null) || Now - _savedAt < SaveEvery)
        {
            return;
        }

        _savedAt = Now;
        _saving = Save(_saving, room, _tape?.Cut() ?? []);
        _tape = isOn ? _tape : null;
        try
        {
            room.CannotStoreSound |= isOn && IsDiskFull();
            room.IsEvaluating = isOn && journal.IsUp && await IsEvaluating(room);
        }
        catch (DbException)
        {
            // Then the sound cannot be stored either.
        }
    }

    private Task SaveLastSound(Room room)
    {
        var takes = room.Charter.Trial ? [] : _tape?.Cut() ?? [];
        _tape = null;
        return _saving = Save(_saving, room, takes);
    }

    private async Task Save(Task before, Room room, Take[] takes)
    {
        await before;
        try
        {
            foreach (var take in takes)
            {
                await ServiceProvider.GetRequiredService<Recordings>().Save(Id, take);
            }
        }
        catch (Exception fault)
        {
            LogSoundLost(Id, fault.GetType().Name);
            room.CannotStoreSound = true;
        }
    }

    private bool IsDiskFull() => ServiceProvider.GetService<IDiskReserve>()?.IsReached == true;

    // A 党课 can be recorded also in the weeks in which its branch evaluates.
    private async Task<bool> IsEvaluating(Room room) =>
        (room.TakesVotes || room.Charter.Type == GatheringType.GroupMeeting)
        && await ServiceProvider.GetRequiredService<IRunningEvaluations>().IsEvaluating(room.Charter.NodePath);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The recording of {Id} ends: {Fault}")]
    private partial void LogSoundLost(string id, string fault);
}
