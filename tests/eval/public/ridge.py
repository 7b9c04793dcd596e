"""Ridge regression for several targets, with the penalty chosen by folds that keep groups whole."""

import numpy as np

ALPHAS = np.logspace(-1, 4, 16)
FOLDS = 5


def predictions(x, y, x_new):
    """Predictions for each penalty. Missing values become the column's median."""
    keep = np.isfinite(x).sum(0) >= max(3, len(x) // 3)
    x, x_new = x[:, keep], x_new[:, keep]
    median = np.nanmedian(x, axis=0)
    x, x_new = (np.where(np.isfinite(part), part, median) for part in (x, x_new))
    mean, deviation = x.mean(0), x.std(0)
    deviation[deviation < 1e-9] = np.inf  # A constant column becomes zero.
    u, s, vt = np.linalg.svd((x - mean) / deviation, full_matrices=False)
    projected, rotated = u.T @ (y - y.mean(0)), (x_new - mean) / deviation @ vt.T
    return np.array([rotated @ ((s / (s * s + a))[:, None] * projected) for a in ALPHAS]) + y.mean(
        0
    )


def predict(x, y, groups, x_new, rng):
    fold_of = {group: n % FOLDS for n, group in enumerate(rng.permutation(np.unique(groups)))}
    folds = np.array([fold_of[group] for group in groups])
    loss = np.zeros((len(ALPHAS), y.shape[1]))
    for fold in range(FOLDS):
        held = folds == fold
        loss += ((predictions(x[~held], y[~held], x[held]) - y[held]) ** 2).sum(1)
    each = predictions(x, y, x_new)
    return np.stack([each[best, :, target] for target, best in enumerate(loss.argmin(0))], axis=1)
