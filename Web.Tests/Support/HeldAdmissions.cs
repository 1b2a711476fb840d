using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;

namespace Web.Tests.Support;

/// <summary>A turnstile before a node that has no time for anybody, for as long as a test says.</summary>
public sealed class HeldAdmissions
{
    private TaskCompletionSource? _work;

    public HeldAdmissions() =>
        Turnstile = new(new LiveOptions { HandshakesPerCore = 0 }, TestDate.Clock, 1, () =>
            _work?.Task ?? Task.CompletedTask
        );

    public AdmissionQueue Turnstile { get; }

    public static void AddTo(IServiceCollection services) =>
        services
            .AddSingleton<HeldAdmissions>()
            .AddSingleton(static it => it.GetRequiredService<HeldAdmissions>().Turnstile);

    public void Hold()
    {
        _work = new TaskCompletionSource();
        _ = Turnstile.PassAsync(Lane.New);
    }

    public void Release() => _work!.TrySetResult();

    public async Task WaitingAsync(int count)
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (Turnstile.Waiting != count)
        {
            patience.Token.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }
}

/// <summary>A hub with its client, whose turnstile can be held.</summary>
public sealed class CrowdedHub : HubServer, IStartupFilter
{
    public CrowdedHub() => Adjust = services => HeldAdmissions.AddTo(services.AddSingleton<IStartupFilter>(this));

    /// <summary>Stands in for TLS: every request has come over a connection that waited so.</summary>
    public HandshakeWait? Handshake { get; set; }

    public HeldAdmissions Door => Services.GetRequiredService<HeldAdmissions>();

    protected override bool ServesClient => true;

    Action<IApplicationBuilder> IStartupFilter.Configure(Action<IApplicationBuilder> next) =>
        app =>
            next(
                app.Use(
                    (context, rest) =>
                    {
                        context.Features.Set(Handshake);
                        return rest(context);
                    }
                )
            );
}
