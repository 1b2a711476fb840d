using Platform.Storage;

namespace Silo.Hosting;

/// <summary>
/// Gives the exceptions that Orleans and ASP.NET log the form of Hub's own (<see cref="FaultLogging"/>): without their
/// messages, with an id, and with repeats folded.
/// </summary>
internal sealed class FaultReportingProvider(ILoggerProvider inner) : ILoggerProvider
{
    public ILogger CreateLogger(string categoryName) => new Reporter(inner.CreateLogger(categoryName));

    /// <summary>The inner provider is disposed by its owner.</summary>
    public void Dispose() { }

    private sealed class Reporter(ILogger inner) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => inner.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => inner.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (exception is null)
            {
                inner.Log(logLevel, eventId, state, exception, formatter);
                return;
            }

            // Some lines quote the exception in their own text.
            var line = formatter(state, null);
            for (var cause = exception; cause is not null; cause = cause.InnerException)
            {
                line = cause.Message is "" ? line : line.Replace(cause.Message, "…", StringComparison.Ordinal);
            }

            inner.Fault(exception, $"[{line}] A library call", logLevel);
        }
    }
}
