// Each server has its own costs, and its own ways to free memory and scripts.
import '../durable/costs.test.js'
