using Grains.Gatherings;
using Microsoft.AspNetCore.Http;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// A sign-in commits by itself, so only a few run at once: thousands would stand before every other write, the chair's included.
/// A place is held only while the database works, never for a client or a provider.
/// </summary>
public sealed class VouchedLine(EntranceWaits waits, TimeProvider time) : IVouchedLine, IDisposable
{
    public const int AtOnce = 4;

    private readonly SemaphoreSlim _places = new(AtOnce);

    public async Task<SignInOutcome> InTurnAsync(
        HttpContext context,
        string member,
        string place,
        Func<Task<SignInOutcome>> signIn
    )
    {
        var since = time.GetUtcNow() - HandshakeWait.Take(context);
        await _places.WaitAsync(context.RequestAborted);
        try
        {
            return await signIn();
        }
        finally
        {
            _places.Release();
            if (place.Split('/', '?', '#') is ["", "room", var gathering, ..] && Shape.Id(gathering))
            {
                waits.Note(gathering, member, since).Ignore();
            }
        }
    }

    public void Dispose() => _places.Dispose();
}
