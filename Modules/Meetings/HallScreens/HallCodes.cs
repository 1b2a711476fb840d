using System.Security.Cryptography;

namespace Modules.Meetings;

/// <summary>The check-in code on a hall's screen. It changes every 30 s and is the same on every web node.</summary>
internal sealed class HallCodes(HubDatabase database, TimeProvider clock) : IFeature
{
    private const int MaxMissesPerMinute = 10;

    private readonly Dictionary<(string Gathering, string Caller), int> _misses = [];
    private long _minute;

    /// <returns>Null if the gathering has no code yet and the disk is full.</returns>
    public async Task<string?> Current(string gathering)
    {
        if (await Secret(gathering) is not { } secret)
        {
            await database.ExecuteUnlessFull(Create(gathering));
            secret = await Secret(gathering);
        }

        return secret is null ? null : RollingCode.Code(secret, clock.Now());
    }

    /// <summary>Null if the code is the one on the screen.</summary>
    public Task<Refusal?> Validate(string gathering, string? code, string member) =>
        Validate(gathering, code, member, accepted: 1);

    /// <summary>A guest types a name after scanning, so the codes of the last two minutes count.</summary>
    public async Task<bool> AdmitsGuest(string gathering, string code, string address) =>
        await Validate(gathering, code, address, accepted: 4) is null;

    // Only wrong codes count against the caller, because a whole hall may share one address.
    private async Task<Refusal?> Validate(string gathering, string? code, string caller, int accepted)
    {
        if (await Secret(gathering) is not { } secret)
        {
            return HallRefusals.Code;
        }

        lock (_misses)
        {
            var now = clock.Now();
            if (now.ToUnixTimeSeconds() / 60 is var minute && minute != _minute)
            {
                _minute = minute;
                _misses.Clear();
            }

            var misses = _misses.GetValueOrDefault((gathering, caller));
            if (misses >= MaxMissesPerMinute)
            {
                return HallRefusals.Tries;
            }

            if (
                Enumerable
                    .Range(0, accepted)
                    .Any(back => RollingCode.IsCode(secret, code, now.AddSeconds(-back * RollingCode.CodeSeconds)))
            )
            {
                return null;
            }

            _misses[(gathering, caller)] = misses + 1;
            return HallRefusals.Code;
        }
    }

    internal static Sql Create(string gathering) =>
        $"insert into hall (gathering, secret) values ({gathering}, {RandomNumberGenerator.GetHexString(64)}) on conflict do nothing";

    private Task<string?> Secret(string gathering) =>
        database.First<string>($"select secret from hall where gathering = {gathering}");
}
