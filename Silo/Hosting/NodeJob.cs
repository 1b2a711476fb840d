using Platform.Core;

namespace Silo.Hosting;

/// <summary>One of the <see cref="NodeJobs"/>. It has a timer of its own, so it runs while no silo answers.</summary>
internal sealed class NodeJob(JobInfo job, Func<CancellationToken, Task> work) : IJob
{
    public JobInfo Info => job;

    public static void Add(
        IServiceCollection services,
        JobInfo job,
        Func<IServiceProvider, CancellationToken, Task> work
    )
    {
        services.AddKeyedSingleton(job.Id, (provider, _) =>
            new JobScheduler(
                provider,
                [new NodeJob(job, stopping => work(provider, stopping))],
                provider.GetService<NodeName>()?.Text ?? Environment.MachineName
            )
        );
        services.AddSingleton<IHostedService>(provider =>
        {
            var rounds = provider.GetRequiredKeyedService<JobScheduler>(job.Id);
            return new ClockTimer(
                () => rounds.Next(provider.GetRequiredService<IGrainFactory>(), PartStates.AllOn),
                provider.GetRequiredService<TimeProvider>(),
                provider.GetRequiredService<ILogger<ClockTimer>>()
            )
            {
                Rounds = rounds,
            };
        });
    }

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => work(cancellation);
}

/// <summary>What operators call this process. It stays the same after a restart.</summary>
internal sealed record NodeName(string Text);
