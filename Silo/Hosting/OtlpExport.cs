using System.Diagnostics;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Platform.Http;
using Platform.Storage.Journal;

namespace Silo.Hosting;

/// <summary>
/// Sends figures and traces to a collector over OTLP where one is named (<see cref="Endpoint"/>; the other
/// <c>OTEL_EXPORTER_OTLP_*</c> settings hold too): the hub's, the framework's and Orleans's, so that one trace runs from the
/// socket through the grains to the commit. A collector that is away costs nothing but its data: the exporter drops what it
/// cannot send.
/// </summary>
internal static class OtlpExport
{
    public const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";
    private const string Name = "hub",
        Orleans = "Microsoft.Orleans";
    private static readonly string[] Sources =
    [
        LiveMeter.Name,
        JournalMetrics.Name,
        $"{Orleans}.Application",
        "Microsoft.AspNetCore",
        "Microsoft.AspNetCore.SignalR.Server",
        "Npgsql",
    ];

    public static bool IsAsked(WebApplicationBuilder builder) =>
        !string.IsNullOrWhiteSpace(builder.Configuration[Endpoint]);

    public static void Add(WebApplicationBuilder builder)
    {
        if (IsAsked(builder))
        {
            builder
                .Services.AddOpenTelemetry()
                .ConfigureResource(static resource =>
                    resource.AddService(
                        Name,
                        serviceVersion: typeof(OtlpExport).Assembly.GetName().Version?.ToString(3)
                    )
                )
                .WithMetrics(static metrics =>
                    metrics
                        .AddMeter([MetricCollector.OwnPrefix + "*", Orleans, .. MetricCollector.Others])
                        .AddView(static instrument =>
                            Unobserved.Betrays(instrument.Name) ? MetricStreamConfiguration.Drop : null
                        )
                        .AddOtlpExporter()
                )
                .WithTracing(static traces =>
                    traces.AddSource(Sources).AddProcessor<UnobservedParts>().AddOtlpExporter()
                );
        }
    }

    /// <summary>
    /// The statements of a request that is not recorded are not recorded either, whichever sampler is set.
    /// </summary>
    private sealed class UnobservedParts : BaseProcessor<Activity>
    {
        public override void OnStart(Activity data)
        {
            if (data.Parent is { Recorded: false })
            {
                (data.IsAllDataRequested, data.ActivityTraceFlags) = (false, ActivityTraceFlags.None);
            }
        }
    }
}
