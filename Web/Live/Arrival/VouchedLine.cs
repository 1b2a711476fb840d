using Grains.Gatherings;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Limits how many sign-ins that an external provider has vouched for run at once. Each commits separately, so
/// thousands would delay every other write, including the chair's. A slot is held only during the database work, never
/// while waiting for a client or provider. If the sign-in leads to a gathering, the start of the wait is recorded, so
/// that the member does not count as late.
/// </summary>
public sealed class VouchedLine(EntranceWaits waits, TimeProvider time) : IVouchedLine, IDisposable
{
    public const int MaxConcurrentSignIns = 4;

    private readonly SemaphoreSlim _slots = new(MaxConcurrentSignIns);

    public async Task<SignInOutcome> InTurnAsync(
        HttpContext context,
        string member,
        string place,
        Func<Task<SignInOutcome>> signIn
    )
    {
        var waitedForTlsHandshake = HandshakeWait.Take(context);
        var since = time.GetUtcNow() - waitedForTlsHandshake;
        await _slots.WaitAsync(context.RequestAborted);
        try
        {
            return await signIn();
        }
        finally
        {
            _slots.Release();
            // The place is the URL to which the sign-in leads.
            if (place.Split('/', '?', '#') is ["", "room", var gathering, ..] && Shape.Id(gathering))
            {
                waits.RecordWait(gathering, member, since).Ignore();
            }
        }
    }

    public void Dispose() => _slots.Dispose();
}
